// Container images on a node. Every pull succeeds, unless the lab is offline: then only the images on the medium in the
// machine's drive are available.
package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"google.golang.org/grpc"

	"tbx/lab/store"
)

type images struct {
	machine.UnimplementedImageServiceServer
	machined *machined
}

// Pull serves the image pull of talosctl 1.13 and newer.
func (i images) Pull(in *machine.ImageServicePullRequest, stream grpc.ServerStreamingServer[machine.ImageServicePullResponse]) error {
	if err := i.machined.pull(in.GetImageRef()); err != nil {
		return err
	}
	return stream.Send(&machine.ImageServicePullResponse{Response: &machine.ImageServicePullResponse_Name{Name: in.GetImageRef()}})
}

func (m *machined) ImagePull(_ context.Context, in *machine.ImagePullRequest) (*machine.ImagePullResponse, error) {
	return &machine.ImagePullResponse{Messages: []*machine.ImagePull{{}}}, m.pull(in.GetReference())
}

func (m *machined) pull(image string) error {
	return m.locked(func() error { return m.node.pull(image) })
}

// pull makes an image available on the node. The caller holds the lab's lock.
func (n *Node) pull(image string) error {
	if !n.lab.options.Offline || slices.Contains(n.disk.Images, image) {
		return nil
	}
	err := errors.New("no registry is in reach, and no medium is used")
	if cache := n.boot.config.ImageCacheConfig(); cache != nil && cache.LocalEnabled() && n.machine.Medium != "" {
		_, processor, _ := strings.Cut(n.machine.Image, "-")
		err = store.HasImage(n.lab.options.State, n.machine.Medium, image, strings.TrimSuffix(processor, ".vhdx"))
	}
	if err != nil {
		return fmt.Errorf("failed to pull image %q: %w", image, err)
	}
	n.disk.Images = append(n.disk.Images, image)
	n.saveDisk()
	return nil
}

// ownImages returns the images that Talos itself starts on the node, as far as the config names them. The others, such as
// etcd's, depend on the node's release.
func (n *Node) ownImages() []string {
	config := n.boot.config
	all := []string{config.K8sKubeletConfig().Image()}
	if !config.ControlPlane() {
		return all
	}
	all = append(all, config.K8sAPIServerConfig().Image(), config.K8sControllerManagerConfig().Image(), config.K8sSchedulerConfig().Image())
	if proxy := config.K8sProxyConfig(); proxy != nil && proxy.Enabled() {
		all = append(all, proxy.Image())
	}
	return all
}
