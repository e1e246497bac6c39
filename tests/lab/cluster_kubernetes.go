// What Kubernetes and its agent need to know about the machines of a cluster.
package main

import (
	"context"
	"crypto/tls"
	"maps"
	"slices"
	"strings"

	"github.com/siderolabs/talos/pkg/machinery/resources/k8s"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"tbx/lab/agent"
	"tbx/lab/kubernetes"
	"tbx/lab/nodeconfig"
	"tbx/lab/pki"
)

// kubeletState is the kubelet's part of a boot.
type kubeletState struct {
	register bool                // the kubelet has started, and has not yet written its Node
	status   *k8s.NodeStatusSpec // what Talos knows of the Node
}

func (c *Cluster) newKubernetes() *kubernetes.Kubernetes {
	return kubernetes.New(kubernetes.Options{Tools: c.lab.options.Tools, Folder: c.folder, Lock: &c.lab.mu, Ready: c.startAgent})
}

// leader is the config of the machine that leads the etcd with the data; nil while that serves nobody.
func (c *Cluster) leader() *nodeconfig.Config {
	etcd := c.main()
	if etcd == nil || !etcd.Serves() {
		return nil
	}
	return c.lab.nodes[etcd.Member(etcd.Leader).Machine].boot.config
}

// startAgent gives a Kubernetes that became ready its agent, until the context ends; the lab is locked.
func (c *Cluster) startAgent(ctx context.Context, client *rest.Config) {
	c.agent = agent.New(client, agent.Surroundings{Delay: c.lab.options.Delay, Host: c.lab.options.Source,
		Kubelets: func() (map[string]*agent.Kubelet, bool) {
			c.lab.mu.Lock()
			defer c.lab.mu.Unlock()
			return c.kubelets(), c.kubernetes.Phase() == "ready"
		},
		Cordoned: func(node string) bool {
			c.lab.mu.Lock()
			defer c.lab.mu.Unlock()
			return c.cordoned[node]
		}})
	go c.agent.Run(ctx)
}

// kubelets are those that run now; the lab is locked.
func (c *Cluster) kubelets() map[string]*agent.Kubelet {
	all := map[string]*agent.Kubelet{}
	for _, node := range c.nodes() {
		service := node.boot.services["kubelet"]
		if service == nil || !service.running || node.boot.busy || node.away() {
			continue
		}
		config := node.boot.config
		k := &agent.Kubelet{Machine: node.machine, Name: node.hostname(), IP: node.nodeIP(), BootID: node.boot.id, Talos: node.boot.version,
			Version: nodeconfig.Tag(config.K8sKubeletConfig().Image()), Register: node.boot.kubelet.register,
			CNI: config.K8sFlannelCNIConfig() != nil, ControlPlane: config.ControlPlane(),
			Labels: maps.Clone(config.K8sNodeConfig().Labels()), Taints: wantedTaints(config), Tell: node.boot.noteNode(c.lab),
			Pull: node.boot.machined.pull}
		if k.ControlPlane && node.boot.etcd.running {
			k.StaticPods = node.staticPods()
		}
		all[k.Name] = k
		delete(c.cordoned, k.Name)
	}
	return all
}

// noteNode stores the Node's status. The first call shows that the kubelet has registered.
func (b *Boot) noteNode(lab *Lab) func(*k8s.NodeStatusSpec) {
	return func(status *k8s.NodeStatusSpec) {
		lab.mu.Lock()
		defer lab.mu.Unlock()
		b.kubelet.status = status
		if status != nil {
			b.kubelet.register = false
		}
	}
}

func wantedTaints(config *nodeconfig.Config) []corev1.Taint {
	var all []corev1.Taint
	taints := config.K8sNodeConfig().Taints()
	for _, key := range slices.Sorted(maps.Keys(taints)) {
		value, effect, found := strings.Cut(taints[key], ":")
		if !found {
			value, effect = "", taints[key]
		}
		all = append(all, corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffect(effect)})
	}
	return all
}

// staticPods returns the static pods by component. The caller holds the lab's lock.
func (n *Node) staticPods() map[string]agent.StaticPod {
	config, state := n.boot.config, n.boot.state
	return map[string]agent.StaticPod{
		"kube-apiserver": {Image: config.K8sAPIServerConfig().Image(),
			Version: state.Version(k8s.NewAPIServerConfig(k8s.APIServerConfigID).Metadata())},
		"kube-controller-manager": {Image: config.K8sControllerManagerConfig().Image(),
			Version: state.Version(k8s.NewControllerManagerConfig(k8s.ControllerManagerConfigID).Metadata())},
		"kube-scheduler": {Image: config.K8sSchedulerConfig().Image(),
			Version: state.Version(k8s.NewSchedulerConfig(k8s.SchedulerConfigID).Metadata())},
	}
}

// servesKubernetes is true for a control plane whose etcd member votes, while etcd has a leader.
func (n *Node) servesKubernetes() bool {
	if !n.configured() || !n.boot.config.ControlPlane() || !n.boot.etcd.running || n.boot.busy {
		return false
	}
	cluster := n.cluster()
	etcd := cluster.main()
	if cluster.kubernetes.Phase() != "ready" || etcd == nil || n.disk.Etcd != etcd.ID || !etcd.Serves() {
		return false
	}
	member := etcd.Member(n.disk.MemberID)
	return member != nil && !member.Learner
}

// kubernetesCertificate carries what Talos puts there: addresses since the boot, the endpoint, the service address.
func (n *Node) kubernetesCertificate() (*tls.Certificate, error) {
	lab := n.lab
	lab.mu.Lock()
	defer lab.mu.Unlock()
	if !n.configured() {
		return nil, errNoEtcd
	}
	config := n.boot.config
	all := []string{"127.0.0.1", "localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc",
		"kubernetes.default.svc." + config.K8sNetworkConfig().DNSDomain(), config.K8sClusterConfig().ClusterEndpoint().Hostname(), n.hostname()}
	for _, prefix := range n.boot.seen {
		all = append(all, prefix.Addr().String())
	}
	for _, address := range k8s.APIServerServiceAddrs(config.K8sNetworkConfig().ServiceCIDRs()) {
		all = append(all, address.String())
	}
	all = pki.Names(all, config.K8sAPIServerConfig().CertSANs())
	return n.boot.kubeServing.Get(all, func(names []string) (*tls.Certificate, error) {
		return pki.ServerCertificate(config.KubernetesCA(), names)
	})
}

// kubernetesRelease returns the release that the config names, such as v1.35.2.
func (n *Node) kubernetesRelease() string {
	n.lab.mu.Lock()
	defer n.lab.mu.Unlock()
	if !n.configured() {
		return ""
	}
	return nodeconfig.Tag(n.boot.config.K8sAPIServerConfig().Image())
}
