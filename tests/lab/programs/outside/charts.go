// Packs charts, and lists them as a chart repository does.
package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"go.yaml.in/yaml/v4"
)

// chart is a packed chart.
type chart struct {
	name, version string
	archive       []byte
}

func (c chart) file() string { return fmt.Sprintf("%s-%s.tgz", c.name, c.version) }

// packCharts packs each folder below `folder`, by its name.
func packCharts(folder string) (map[string]chart, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	all := map[string]chart{}
	for _, entry := range entries {
		if !entry.IsDir() {
			continue
		}
		if all[entry.Name()], err = packChart(filepath.Join(folder, entry.Name())); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func packChart(folder string) (chart, error) {
	text, err := os.ReadFile(filepath.Join(folder, "Chart.yaml"))
	if err != nil {
		return chart{}, err
	}
	var about struct{ Name, Version string }
	if err := yaml.Unmarshal(text, &about); err != nil {
		return chart{}, err
	}
	var packed bytes.Buffer
	zipped := gzip.NewWriter(&packed)
	archive := tar.NewWriter(zipped)
	files := os.DirFS(folder)
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		if err := archive.WriteHeader(&tar.Header{Name: path.Join(about.Name, name), Mode: 0o644, Size: int64(len(content))}); err != nil {
			return err
		}
		_, err = archive.Write(content)
		return err
	})
	for _, end := range []func() error{archive.Close, zipped.Close} {
		if err == nil {
			err = end()
		}
	}
	return chart{about.Name, about.Version, packed.Bytes()}, err
}

// indexOf returns the index.yaml of a repository with these charts.
func indexOf(charts map[string]chart) ([]byte, error) {
	type entry struct {
		APIVersion string   `yaml:"apiVersion"`
		Name       string   `yaml:"name"`
		Version    string   `yaml:"version"`
		URLs       []string `yaml:"urls"`
	}
	entries := map[string][]entry{}
	for _, c := range charts {
		entries[c.name] = []entry{{"v2", c.name, c.version, []string{c.file()}}}
	}
	return yaml.Marshal(map[string]any{"apiVersion": "v1", "entries": entries})
}
