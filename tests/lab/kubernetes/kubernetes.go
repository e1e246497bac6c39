// Package kubernetes is the real part of a cluster: one etcd, one kube-apiserver and one kube-controller-manager for all its
// control planes.
package kubernetes

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"k8s.io/client-go/rest"

	"tbx/lab/nodeconfig"
)

// Options say where a Kubernetes lives, and what it shares with the lab.
type Options struct {
	Tools  string // folder of the programs
	Folder string // keeps etcd's data, files and logs
	// Lock guards all state. Who calls holds it; what runs in the background takes it.
	Lock sync.Locker
	// Ready is told, with the lock held, each time that the API server is there; the context ends with it.
	Ready func(ctx context.Context, client *rest.Config)
}

// Kubernetes runs while the etcd has quorum, and is frozen while it has none: then nothing answers, and nothing moves.
type Kubernetes struct {
	Options
	phase     string // off, starting, ready, frozen
	config    *nodeconfig.Config
	etcdPort  int
	apiPort   int
	processes []*process // etcd, kube-apiserver, kube-controller-manager
	client    *rest.Config
	front     *front
	cancel    context.CancelFunc
	failed    time.Time
}

// New makes one that is off.
func New(options Options) *Kubernetes { return &Kubernetes{Options: options, phase: "off"} }

// Phase is off, starting, ready, or frozen for want of a quorum.
func (k *Kubernetes) Phase() string { return k.phase }

// Step follows the membership: `leader` is the config of the machine that leads the etcd, nil while that serves nobody.
func (k *Kubernetes) Step(now time.Time, leader *nodeconfig.Config) {
	switch k.phase {
	case "off":
		if leader != nil && now.Sub(k.failed) > 2*time.Second {
			k.phase, k.config = "starting", leader
			ctx, cancel := context.WithCancel(context.Background())
			k.cancel = cancel
			go k.start(ctx)
		}
	case "ready":
		if leader == nil {
			k.freeze(syscall.SIGSTOP, "frozen")
		} else if died := k.dead(); died != "" {
			log.Printf("%s ended, see its log; starting again", died)
			k.phase, k.failed = "off", now
			k.end()
		}
	case "frozen":
		if leader != nil {
			k.freeze(syscall.SIGCONT, "ready")
		}
	}
}

func (k *Kubernetes) dead() string {
	for _, process := range k.processes {
		if !process.alive() {
			return process.name
		}
	}
	return ""
}

// freeze stops or continues all but etcd, whose snapshot can be had without quorum too.
func (k *Kubernetes) freeze(signal os.Signal, phase string) {
	for _, process := range k.processes[1:] {
		process.signal(signal)
	}
	k.phase = phase
	log.Printf("cluster %s: Kubernetes is %s", k.config.K8sClusterConfig().ClusterName(), phase)
}

// start brings everything up, and gives up when it takes too long.
func (k *Kubernetes) start(ctx context.Context) {
	started := time.Now()
	err := k.launch(ctx)
	k.Lock.Lock()
	defer k.Lock.Unlock()
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		log.Printf("cluster %s: starting Kubernetes: %v", k.config.K8sClusterConfig().ClusterName(), err)
		k.phase, k.failed = "off", time.Now()
		k.end()
		return
	}
	k.phase = "ready"
	k.Ready(ctx, k.client)
	log.Printf("cluster %s: Kubernetes is ready after %.1f s", k.config.K8sClusterConfig().ClusterName(), time.Since(started).Seconds())
}

func (k *Kubernetes) launch(ctx context.Context) error {
	if err := k.writeFiles(); err != nil {
		return err
	}
	peerPort, err := freePort()
	if err != nil {
		return err
	}
	for _, port := range []*int{&k.etcdPort, &k.apiPort} {
		if *port, err = freePort(); err != nil {
			return err
		}
	}
	client, peer := fmt.Sprintf("http://127.0.0.1:%d", k.etcdPort), fmt.Sprintf("http://127.0.0.1:%d", peerPort)
	if err := k.run(ctx, "etcd-3.4", "--name=lab", "--data-dir="+k.path("etcd"), "--log-level=warn", "--unsafe-no-fsync",
		"--listen-client-urls="+client, "--advertise-client-urls="+client, "--listen-peer-urls="+peer,
		"--initial-advertise-peer-urls="+peer, "--initial-cluster=lab="+peer); err != nil {
		return err
	}
	if err := k.run(ctx, "kube-apiserver", k.apiArguments(client)...); err != nil {
		return err
	}
	if err := k.waitFor(ctx, "/readyz"); err != nil {
		return err
	}
	if k.front, err = newFront(k); err != nil {
		return err
	}
	return k.run(ctx, "kube-controller-manager", k.managerArguments()...)
}

// run starts a process, unless it was told meanwhile to stop.
func (k *Kubernetes) run(ctx context.Context, name string, arguments ...string) error {
	k.Lock.Lock()
	defer k.Lock.Unlock()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	process, err := startProcess(k.Tools, k.Folder, name, arguments...)
	if err == nil {
		k.processes = append(k.processes, process)
	}
	return err
}

func (k *Kubernetes) waitFor(ctx context.Context, path string) error {
	transport, err := rest.TransportFor(k.client)
	if err != nil {
		return err
	}
	client := &http.Client{Transport: transport, Timeout: 5 * time.Second}
	last := fmt.Errorf("no answer")
	for deadline := time.Now().Add(90 * time.Second); time.Now().Before(deadline) && ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		response, err := client.Get(k.client.Host + path)
		if err != nil {
			last = err
			continue
		}
		response.Body.Close()
		if response.StatusCode == http.StatusOK {
			return nil
		}
		last = fmt.Errorf("%s says %s", path, response.Status)
	}
	return fmt.Errorf("kube-apiserver is not ready: %w", last)
}

// end stops all processes in the background.
func (k *Kubernetes) end() {
	if k.cancel != nil {
		k.cancel()
	}
	processes := k.processes
	k.processes = nil
	for i := len(processes) - 1; i >= 0; i-- {
		patience := 300 * time.Millisecond // only etcd has something to put in order
		if i == 0 {
			patience = 3 * time.Second
		}
		processes[i].stop(patience)
	}
}

// Stop ends all processes; the data stay.
func (k *Kubernetes) Stop() {
	k.phase = "off"
	k.end()
}

// Snapshot streams the real etcd's own snapshot, with its checksum at the end. It takes long, and wants no lock.
func (k *Kubernetes) Snapshot(ctx context.Context, send func([]byte) error) error {
	client, err := grpc.NewClient(fmt.Sprintf("127.0.0.1:%d", k.etcdPort), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return err
	}
	defer client.Close()
	stream, err := etcdserverpb.NewMaintenanceClient(client).Snapshot(ctx, &etcdserverpb.SnapshotRequest{})
	if err != nil {
		return fmt.Errorf("failed reading etcd snapshot: %w", err)
	}
	for {
		part, err := stream.Recv()
		if err != nil {
			if err.Error() == "EOF" {
				return nil
			}
			return err
		}
		if err := send(part.Blob); err != nil {
			return err
		}
	}
}

// Restore replaces etcd's data by a snapshot; Kubernetes starts again from it.
func (k *Kubernetes) Restore(snapshot string) error {
	k.Stop()
	data := k.path("etcd")
	if err := os.RemoveAll(data); err != nil {
		return err
	}
	out, err := exec.Command(filepath.Join(k.Tools, "etcdctl-3.4"), "snapshot", "restore", snapshot, "--data-dir="+data,
		"--name=lab", "--initial-cluster=lab=http://127.0.0.1:1", "--initial-advertise-peer-urls=http://127.0.0.1:1").CombinedOutput()
	if err != nil {
		return fmt.Errorf("restoring the snapshot: %w: %s", err, out)
	}
	return nil
}
