// The registry from which the guests pull. It packs the lab's programs into images, under any tag that is asked for.
package main

import (
	"archive/tar"
	"bytes"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// blob is a part of an image: a manifest, a config or a layer.
type blob struct {
	kind types.MediaType
	data []byte
}

type registry struct {
	options     Options
	accelerated bool

	mu     sync.Mutex
	blobs  map[string]blob   // by digest
	images map[string]string // digests of manifests, by name and tag
}

// programsOfImages names the program in each image of an emulated guest. The control plane's programs run beside the guest.
var programsOfImages = map[string]string{
	"kubelet": "kubelet", "etcd": "etcd", "traefik": "traefik", "pause": "remote", "network": "remote",
	"kube-apiserver": "remote", "kube-controller-manager": "remote", "kube-scheduler": "remote",
}

func newRegistry(options Options, accelerated bool) *registry {
	return &registry{options: options, accelerated: accelerated, blobs: map[string]blob{}, images: map[string]string{}}
}

// image packs an image when it is first asked for, and gives the digest of its manifest; "" where there is none of this name.
func (r *registry) image(name, tag string) (string, error) {
	if known := r.images[name+":"+tag]; known != "" {
		return known, nil
	}
	program, place := programsOfImages[name], "usr/local/bin/"+name
	if program == "" || strings.HasPrefix(tag, "sha256-") { // such a tag asks for a signature
		return "", nil
	}
	if name == "pause" || name == "network" {
		place = name
	} else if r.accelerated {
		program = name
	}
	data, err := programOfRelease(r.options.Tools, program, tag)
	if err != nil {
		return "", err
	}
	layer, err := layerOf(place, data)
	if err != nil {
		return "", err
	}
	layers := [][]byte{layer}
	if name == "kubelet" || name == "traefik" { // Traefik needs only the dynamic loader that is among these tools
		tools, err := os.ReadFile(r.options.KubeletTools)
		if err != nil {
			return "", err
		}
		layers = append(layers, tools)
	}
	digest, err := r.add("/"+place, tag, layers)
	r.images[name+":"+tag] = digest
	return digest, err
}

// programOfRelease returns a program. In those of Kubernetes it replaces the version text by `release`, so that Talos, the kubelet
// and kubectl see an upgrade although the program is the same.
func programOfRelease(folder, name, release string) ([]byte, error) {
	data, err := os.ReadFile(filepath.Join(folder, name))
	if err != nil {
		return nil, err
	}
	built, _ := os.Readlink(filepath.Join(folder, name)) // kubelet-1.34.3
	own := "v" + strings.TrimPrefix(built, name+"-")
	if strings.HasPrefix(name, "kube") && strings.HasPrefix(built, name+"-") && len(own) == len(release) {
		data = bytes.ReplaceAll(data, []byte(own), []byte(release))
	}
	return data, nil
}

func layerOf(place string, data []byte) ([]byte, error) {
	var packed bytes.Buffer
	archive := tar.NewWriter(&packed)
	if err := archive.WriteHeader(&tar.Header{Name: place, Mode: 0o755, Size: int64(len(data))}); err != nil {
		return nil, err
	}
	if _, err := archive.Write(data); err != nil {
		return nil, err
	}
	return packed.Bytes(), archive.Close()
}

// add keeps an image, and gives the digest of its manifest.
func (r *registry) add(entry, release string, layers [][]byte) (string, error) {
	image := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	image, err := mutate.ConfigFile(image, &v1.ConfigFile{OS: "linux", Architecture: "amd64", RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{Entrypoint: []string{entry}, Env: []string{"PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "RELEASE=" + release}}})
	if err != nil {
		return "", err
	}
	for _, layer := range layers {
		if image, err = mutate.AppendLayers(image, static.NewLayer(layer, types.OCIUncompressedLayer)); err != nil {
			return "", err
		}
		r.keep(types.OCIUncompressedLayer, layer)
	}
	config, err := image.RawConfigFile()
	if err != nil {
		return "", err
	}
	manifest, err := image.RawManifest()
	if err != nil {
		return "", err
	}
	r.keep(types.OCIConfigJSON, config)
	return r.keep(types.OCIManifestSchema1, manifest), nil
}

func (r *registry) keep(kind types.MediaType, data []byte) string {
	digest, _, _ := v1.SHA256(bytes.NewReader(data)) // reading from memory can't fail
	r.blobs[digest.String()] = blob{kind, data}
	return digest.String()
}

func (r *registry) serve() error {
	listener, err := net.Listen("tcp", ":80")
	if err != nil {
		return err
	}
	server := &http.Server{Handler: r, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	return nil
}

// ServeHTTP knows /v2/NAME/manifests/TAG, and both manifests and blobs by their digests.
func (r *registry) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	folder, reference := path.Split(request.URL.Path)
	r.mu.Lock()
	if name, isManifest := strings.CutSuffix(folder, "/manifests/"); isManifest && !strings.HasPrefix(reference, "sha256:") {
		digest, err := r.image(path.Base(name), reference)
		if err != nil {
			log.Printf("the image %s: %v", name, err)
		}
		reference = digest
	}
	found, ok := r.blobs[reference]
	r.mu.Unlock()
	if request.URL.Path != "/v2/" && !ok {
		http.Error(w, fmt.Sprintf("there is no %s here", request.URL.Path), http.StatusNotFound)
		return
	}
	w.Header().Set("Docker-Content-Digest", reference)
	w.Header().Set("Content-Type", string(found.kind))
	http.ServeContent(w, request, "", time.Time{}, bytes.NewReader(found.data))
}
