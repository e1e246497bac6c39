package main

import (
	"encoding/binary"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestGuestPathsAndPortsAreRewrittenForThisMachine(t *testing.T) {
	const there = "--tls-cert-file=/system/secrets/a.crt --etcd-servers=https://localhost:2379 server: https://127.0.0.1:7445"
	const want = "--tls-cert-file=/tmp/x/system/secrets/a.crt --etcd-servers=https://localhost:4002 server: https://127.0.0.1:4001"
	if got := here(there, "/tmp/x", 4001, 4002); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestATimeServerSaysWhatTimeItIsAndWhenItWasAsked(t *testing.T) {
	question := make([]byte, 48)
	copy(question[40:], "its time")
	now := time.Date(2026, 12, 24, 0, 0, 0, 500_000_000, time.UTC)
	answer := timeAnswer(question, now)
	if string(answer[24:32]) != "its time" {
		t.Errorf("the asker's time came back as %q", answer[24:32])
	}
	seconds, fraction := binary.BigEndian.Uint32(answer[40:]), binary.BigEndian.Uint32(answer[44:])
	if int64(seconds)-2208988800 != now.Unix() || fraction != 1<<31 {
		t.Errorf("%d and %d/2³² seconds", seconds, fraction)
	}
}

// containerd asks for images by their tag, then for each part by its digest, with a range.
func TestTheRegistryHasAnImageForEachProgramAndGivesPartsOfIt(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{"kubelet", "etcd", "remote", "tools.tar"} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte("the program "+name), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	registry := newRegistry(Options{Tools: folder, KubeletTools: filepath.Join(folder, "tools.tar")}, false)
	ask := func(path, part string) *httptest.ResponseRecorder {
		request, answer := httptest.NewRequest(http.MethodGet, path, nil), httptest.NewRecorder()
		if part != "" {
			request.Header.Set("Range", part)
		}
		registry.ServeHTTP(answer, request)
		return answer
	}
	var manifest struct{ Layers []struct{ Digest string } }
	if err := json.Unmarshal(ask("/v2/siderolabs/kubelet/manifests/v1.35.4", "").Body.Bytes(), &manifest); err != nil || len(manifest.Layers) != 2 {
		t.Fatal(err, manifest)
	}
	layer := ask("/v2/siderolabs/kubelet/blobs/"+manifest.Layers[0].Digest, "bytes=512-")
	if layer.Code != http.StatusPartialContent || !strings.HasPrefix(layer.Body.String(), "the program kubelet") {
		t.Errorf("%d %.40q", layer.Code, layer.Body)
	}
	if missing := ask("/v2/somebody/else/manifests/v1", ""); missing.Code != http.StatusNotFound {
		t.Errorf("an image that is not there: %d", missing.Code)
	}
}

func TestKubernetesProgramsReportTheRequestedRelease(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "kubelet-1.35.4"), []byte("this is v1.35.4"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("kubelet-1.35.4", filepath.Join(folder, "kubelet")); err != nil {
		t.Fatal(err)
	}
	if got, err := programOfRelease(folder, "kubelet", "v1.35.5"); err != nil || string(got) != "this is v1.35.5" {
		t.Errorf("%q %v", got, err)
	}
}
