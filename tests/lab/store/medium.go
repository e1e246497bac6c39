// A medium with container images in a machine's drive, read by the rules of Talos 1.13: image_cache_config.go says which volumes it
// looks at, and its service `registryd` where on them an image lies.
package store

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/distribution/reference"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/siderolabs/go-blockdevice/v2/blkid"
)

// HasImage returns why a node can't take an image from the medium in this file, or nil if it can. The first call unpacks the
// medium below the state folder.
func HasImage(state, medium, image, processor string) error {
	name, err := reference.ParseDockerRef(image)
	if err != nil {
		return err
	}
	volume, err := blkid.ProbePath(medium, blkid.WithSkipLocking(true))
	if err != nil {
		return err
	}
	if volume.Name != "iso9660" || volume.Label == nil || !strings.HasPrefix(*volume.Label, "TALOS_") {
		return errors.New("no volume with images is in the drive")
	}
	cache := imageCache(filepath.Join(state, "media", filepath.Base(medium)))
	if _, err := os.Stat(string(cache)); err != nil {
		unpack := exec.Command("xorriso", "-osirrox", "on", "-indev", medium, "-extract", "/imagecache", string(cache))
		if printed, err := unpack.CombinedOutput(); err != nil {
			return fmt.Errorf("%w: %s", err, printed)
		}
	}
	return cache.has(name, processor)
}

// imageCache is the folder of the image cache on a medium.
type imageCache string

func (c imageCache) has(image reference.Named, processor string) error {
	folder := "manifests/" + image.Name()
	digest := ""
	if exact, ok := image.(reference.Digested); ok {
		digest = exact.Digest().String()
	} else if tagged, ok := image.(reference.Tagged); ok {
		named, err := c.read(folder + "/reference/" + tagged.Tag())
		if err != nil {
			return err
		}
		digest = DigestOf(named)
	}
	manifest, err := c.part(folder+"/digest", digest)
	if err != nil {
		return err
	}
	if index, err := v1.ParseIndexManifest(bytes.NewReader(manifest)); err == nil && len(index.Manifests) > 0 {
		if manifest, err = c.part(folder+"/digest", digestFor(index, processor)); err != nil {
			return err
		}
	}
	parts, err := v1.ParseManifest(bytes.NewReader(manifest))
	if err != nil {
		return err
	}
	for _, each := range append(parts.Layers, parts.Config) {
		if _, err := c.part("blob", each.Digest.String()); err != nil {
			return err
		}
	}
	return nil
}

func digestFor(index *v1.IndexManifest, processor string) string {
	for _, each := range index.Manifests {
		if each.Platform != nil && each.Platform.OS == "linux" && each.Platform.Architecture == processor {
			return each.Digest.String()
		}
	}
	return "sha256:none for " + processor
}

// DigestOf is how registries name what they hold.
func DigestOf(content []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(content)) }

// part reads the file that has a digest as its name, and checks the digest.
func (c imageCache) part(folder, digest string) ([]byte, error) {
	content, err := c.read(folder + "/" + strings.Replace(digest, ":", "-", 1))
	if err == nil && DigestOf(content) != digest {
		err = fmt.Errorf("%s is damaged", digest)
	}
	return content, err
}

func (c imageCache) read(name string) ([]byte, error) {
	return os.ReadFile(filepath.Join(string(c), name))
}
