// Remote stands in the images of kube-apiserver, kube-controller-manager and kube-scheduler where guests are emulated: there they
// would take minutes to start. It hands its arguments and files to tests/lab/programs/guests, which runs the real program beside the
// guest, and carries the traffic of both to one another. As /pause it holds a pod's namespaces, as /network it gives the pods of its
// node a network.
package main

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// The host answers at this address, whatever its subnet is.
const (
	host        = "203.0.113.1"
	programs    = host + ":8080"
	etcdClients = host + ":2379"
)

// ports are those that Talos and the kubelet expect in the guest.
var ports = map[string]string{"kube-apiserver": "6443", "kube-controller-manager": "10257", "kube-scheduler": "10259"}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	name := filepath.Base(os.Args[0])
	var err error
	switch name {
	case "pause":
		<-ctx.Done()
	case "network":
		if err = os.WriteFile("/etc/cni/net.d/10-bridge.conflist", []byte(podNetwork), 0o644); err == nil {
			<-ctx.Done()
		}
	default:
		err = run(ctx, name)
	}
	if err != nil {
		log.Fatal(err)
	}
}

// podNetwork is a CNI config that needs only the plugins which Talos brings.
const podNetwork = `{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": true,
   "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
`

func run(ctx context.Context, name string) error {
	files, err := filesOf("/system")
	if err != nil {
		return err
	}
	target := "http://" + programs + "/run?" + url.Values{"name": {name}, "release": {os.Getenv("RELEASE")}, "argument": os.Args[1:]}.Encode()
	response, err := http.Post(target, "application/x-tar", bytes.NewReader(files))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s is not run beside this machine: %s %s %w", name, response.Status, text, err)
	}
	var there struct{ Port int }
	if err := json.Unmarshal(text, &there); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", ":"+ports[name])
	if err != nil {
		return err
	}
	go func() { <-ctx.Done(); listener.Close() }()
	if name == "kube-apiserver" {
		go offerEtcd(ctx)
	}
	go handOnChanges(ctx, name, files)
	for {
		connection, err := listener.Accept()
		if err != nil {
			return nil // a signal closed the listener
		}
		go join(connection, fmt.Sprintf("%s:%d", host, there.Port))
	}
}

// handOnChanges sends changed files to the running program. Talos writes a new certificate when the node's address changes.
func handOnChanges(ctx context.Context, name string, sent []byte) {
	for ctx.Err() == nil {
		time.Sleep(3 * time.Second)
		files, err := filesOf("/system")
		if err != nil || bytes.Equal(files, sent) {
			continue
		}
		response, err := http.Post("http://"+programs+"/files?"+url.Values{"name": {name}}.Encode(), "application/x-tar", bytes.NewReader(files))
		if err == nil {
			response.Body.Close()
			sent = files
		}
	}
}

// filesOf packs what Talos wrote for this program.
func filesOf(folder string) ([]byte, error) {
	var packed bytes.Buffer
	archive := tar.NewWriter(&packed)
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if err := archive.WriteHeader(&tar.Header{Name: strings.TrimPrefix(path, "/"), Mode: 0o600, Size: int64(len(data))}); err != nil {
			return err
		}
		_, err = archive.Write(data)
		return err
	})
	if err == nil {
		err = archive.Close()
	}
	return packed.Bytes(), err
}

// offerEtcd keeps one connection waiting for the API server, which can't reach etcd's port from outside. A byte says that it is used.
func offerEtcd(ctx context.Context) {
	for ctx.Err() == nil {
		connection, err := dial(etcdClients)
		if err != nil {
			time.Sleep(time.Second)
			continue
		}
		if _, err := io.ReadFull(connection, make([]byte, 1)); err != nil {
			connection.Close()
			continue
		}
		go join(connection, "127.0.0.1:2379")
	}
}

func dial(address string) (net.Conn, error) {
	dialer := net.Dialer{Timeout: 5 * time.Second, KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second, Count: 5}}
	return dialer.Dial("tcp", address)
}

func join(connection net.Conn, address string) {
	defer connection.Close()
	other, err := dial(address)
	if err != nil {
		return
	}
	defer other.Close()
	go func() { _, _ = io.Copy(other, connection); other.Close() }()
	_, _ = io.Copy(connection, other)
}
