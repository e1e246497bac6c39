// Routes requests by their paths to the registry, the chart repository, and the releases of Talos and the tools.
package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/klauspost/compress/zstd"

	"tbx/lab/store"
)

type publishers struct {
	registry http.Handler
	charts   map[string]chart
	tools    string
	disk     string // the file of a real disk image; empty serves a dummy
}

func newPublishers(charts map[string]chart, tools, disk, images string) *publishers {
	var all http.Handler = &registry{charts: charts, parts: map[string]part{}}
	if images != "" {
		all = imagesOf(images)
	}
	return &publishers{registry: all, charts: charts, tools: tools, disk: disk}
}

// imagesOf forwards to the registry of real nodes. The pause image replaces images that no test runs, such as CoreDNS.
func imagesOf(address string) http.Handler {
	target, err := url.Parse(address)
	if err != nil {
		log.Fatal(err)
	}
	there := httputil.NewSingleHostReverseProxy(target)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if answer, err := http.Head(target.JoinPath(r.URL.Path).String()); err == nil {
			answer.Body.Close()
			if folder, tag := path.Split(r.URL.Path); answer.StatusCode == http.StatusNotFound && strings.HasSuffix(folder, "/manifests/") {
				r.URL.Path = "/v2/pause/manifests/" + tag
			}
		}
		there.ServeHTTP(w, r)
	})
}

func give(w http.ResponseWriter, kind string, bytes []byte) {
	w.Header().Set("Content-Type", kind)
	w.Header().Set("Content-Length", strconv.Itoa(len(bytes)))
	_, _ = w.Write(bytes) // a failure means that the client is gone
}

func (p *publishers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.URL.Path == "/v2/":
		w.WriteHeader(http.StatusOK)
	case strings.HasPrefix(r.URL.Path, "/v2/"):
		p.registry.ServeHTTP(w, r)
	default:
		file, err := p.file(r.URL.Path)
		if err != nil {
			http.Error(w, err.Error(), http.StatusNotFound)
			return
		}
		give(w, "application/octet-stream", file)
	}
}

func (p *publishers) file(name string) ([]byte, error) {
	folder, file := path.Split(name)
	if file == "index.yaml" {
		return indexOf(p.charts)
	}
	for _, c := range p.charts {
		if file == c.file() {
			return c.archive, nil
		}
	}
	if file == "sha256sum.txt" {
		return p.sums(folder, "metal-amd64.raw.zst", "metal-arm64.raw.zst", "talosctl-linux-amd64")
	}
	for _, ending := range []string{".sha256sum", ".sha256"} {
		if of, ok := strings.CutSuffix(file, ending); ok {
			return p.sums(folder, of)
		}
	}
	if strings.HasSuffix(file, ".raw.zst") {
		if p.disk != "" {
			return os.ReadFile(p.disk)
		}
		return packedDisk(name)
	}
	return p.tool(file)
}

// sums are what sha256sum prints of these files.
func (p *publishers) sums(folder string, files ...string) ([]byte, error) {
	var lines bytes.Buffer
	for _, file := range files {
		content, err := p.file(folder + file)
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(&lines, "%s  %s\n", strings.TrimPrefix(store.DigestOf(content), "sha256:"), file)
	}
	return lines.Bytes(), nil
}

// packedDisk returns a compressed dummy disk that holds its own URL path.
func packedDisk(name string) ([]byte, error) {
	encoder, err := zstd.NewWriter(nil)
	if err != nil {
		return nil, err
	}
	return encoder.EncodeAll([]byte(name), nil), nil
}

// tool returns the lab's copy of a tool, whatever release is asked for. Helm comes in an archive.
func (p *publishers) tool(file string) ([]byte, error) {
	name, _, _ := strings.Cut(file, "-")
	program, err := os.ReadFile(filepath.Join(p.tools, path.Base(name)))
	if err != nil || name != "helm" {
		return program, err
	}
	var packed bytes.Buffer
	zipped, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed)
	archive := tar.NewWriter(zipped)
	err = archive.WriteHeader(&tar.Header{Name: "linux-amd64/helm", Mode: 0o755, Size: int64(len(program))})
	if err == nil {
		_, err = archive.Write(program)
	}
	for _, end := range []func() error{archive.Close, zipped.Close} {
		if err == nil {
			err = end()
		}
	}
	return packed.Bytes(), err
}
