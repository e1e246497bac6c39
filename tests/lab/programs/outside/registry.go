// A container registry that has every image, and the charts.
package main

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"sync"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"tbx/lab/store"
)

// registry generates each image on request, always with the same bytes, and keeps its parts for later requests.
type registry struct {
	charts map[string]chart

	mu    sync.Mutex
	parts map[string]part // by digest
}

// part is a manifest, or a blob that a manifest names.
type part struct {
	kind  types.MediaType
	bytes []byte
}

func (r *registry) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	folder, reference := path.Split(strings.TrimPrefix(request.URL.Path, "/v2/"))
	name, isManifest := strings.CutSuffix(folder, "/manifests/")
	r.mu.Lock()
	defer r.mu.Unlock()
	if isManifest && !strings.HasPrefix(reference, "sha256:") {
		digest, err := r.make(request.Host+"/"+name, reference)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		reference = digest
	}
	found, ok := r.parts[reference]
	if !ok {
		http.NotFound(w, request)
		return
	}
	w.Header().Set("Docker-Content-Digest", reference)
	give(w, string(found.kind), found.bytes)
}

// make returns the digest of the manifest.
func (r *registry) make(name, tag string) (string, error) {
	if c, ok := r.charts[path.Base(name)]; ok && strings.Contains(name, "/charts/") && c.version == tag {
		image := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), "application/vnd.cncf.helm.config.v1+json")
		_, digest, err := r.fill(image, c.archive, "application/vnd.cncf.helm.chart.content.v1.tar+gzip")
		return digest, err
	}
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	for _, processor := range []string{"amd64", "arm64"} { // most public images exist for both
		content := fmt.Sprintf("%s:%s for %s\n", name, tag, processor)
		image, _, err := r.fill(mutate.MediaType(empty.Image, types.OCIManifestSchema1), []byte(content), types.OCILayer)
		if err != nil {
			return "", err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image,
			Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: processor}}})
	}
	bytes, err := index.RawManifest()
	return r.keep(types.OCIImageIndex, bytes), err
}

// fill gives an image its one layer, keeps all of it, and returns the digest of its manifest, too.
func (r *registry) fill(image v1.Image, layer []byte, kind types.MediaType) (v1.Image, string, error) {
	image, err := mutate.AppendLayers(image, static.NewLayer(layer, kind))
	if err != nil {
		return nil, "", err
	}
	config, err := image.RawConfigFile()
	if err != nil {
		return nil, "", err
	}
	bytes, err := image.RawManifest()
	r.keep(kind, layer)
	r.keep("application/octet-stream", config)
	return image, r.keep(types.OCIManifestSchema1, bytes), err
}

func (r *registry) keep(kind types.MediaType, bytes []byte) string {
	digest := store.DigestOf(bytes)
	r.parts[digest] = part{kind, bytes}
	return digest
}
