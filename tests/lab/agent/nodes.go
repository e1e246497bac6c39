// Nodes: registered by their kubelets, ready with a network, not ready when the machine is gone.
package agent

import (
	"context"
	"encoding/json"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/siderolabs/talos/pkg/machinery/resources/k8s"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"tbx/lab/host"
)

// Kubelet is a running one, as the agent needs it.
type Kubelet struct {
	Machine      host.Machine
	Name         string
	IP           string
	BootID       string
	Version      string
	Talos        string
	Register     bool // it started, and has not yet written its Node
	CNI          bool // the config brings a network itself
	ControlPlane bool
	Labels       map[string]string
	Taints       []corev1.Taint
	StaticPods   map[string]StaticPod
	Tell         func(node *k8s.NodeStatusSpec) // lets Talos know of the Node; nil where there is none
	Pull         func(image string) error
}

func (a *Agent) syncNodes(ctx context.Context, kubelets map[string]*Kubelet) (err error) {
	for _, name := range slices.Sorted(maps.Keys(kubelets)) {
		first(&err, a.syncNode(ctx, kubelets[name]))
	}
	nodes, listErr := a.nodes.List(labels.Everything())
	first(&err, listErr)
	for _, node := range nodes {
		if kubelets[node.Name] != nil {
			delete(a.gone, node.Name)
			continue
		}
		if a.gone[node.Name].IsZero() {
			a.gone[node.Name] = time.Now()
		}
		if a.Cordoned(node.Name) && !node.Spec.Unschedulable {
			first(&err, a.cordon(ctx, node))
			continue // its status is for the next round, when this change is known
		}
		if time.Since(a.gone[node.Name]) > a.Delay(2) {
			first(&err, a.loseNode(ctx, node))
		}
	}
	return err
}

// syncNode writes a Node: whole when its kubelet starts, then its status. A Node deleted meanwhile stays away.
func (a *Agent) syncNode(ctx context.Context, k *Kubelet) error {
	node, err := a.nodes.Get(k.Name)
	if errors.IsNotFound(err) {
		if !k.Register || k.IP == "" {
			k.Tell(nil)
			return nil
		}
		node = &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: k.Name, Labels: map[string]string{}, Annotations: map[string]string{}}}
		adopt(node, k)
		if node, err = a.api.nodes().Create(ctx, node, create); err != nil {
			return err
		}
	}
	changed := node.DeepCopy()
	if adopt(changed, k); !equality.Semantic.DeepEqual(node, changed) {
		if changed, err = a.api.nodes().Update(ctx, changed, update); err != nil {
			return err
		}
	}
	before := changed.DeepCopy()
	if a.fillStatus(changed, k); !equality.Semantic.DeepEqual(before.Status, changed.Status) {
		if changed, err = a.api.nodes().UpdateStatus(ctx, changed, update); err != nil {
			return err
		}
	}
	k.Tell(statusOf(changed))
	return a.renewLease(ctx, k.Name)
}

// cordon writes what tells Talos that the cordon is its own. One by somebody else stays as it is.
func (a *Agent) cordon(ctx context.Context, node *corev1.Node) error {
	changed := node.DeepCopy()
	changed.Spec.Unschedulable = true
	changed.Annotations[cordoned] = "true"
	_, err := a.api.nodes().Update(ctx, changed, update)
	return err
}

const cordoned, ownedLabels, ownedTaints = "talos.dev/cordoned", "talos.dev/owned-labels", "talos.dev/owned-taints"

// adopt sets labels and taints of the config, and takes away those it set before and that are no longer wanted. So does
// it with Talos' own cordon.
func adopt(node *corev1.Node, k *Kubelet) {
	if node.Annotations == nil {
		node.Annotations = map[string]string{}
	}
	if node.Annotations[cordoned] != "" {
		node.Spec.Unschedulable = false
		delete(node.Annotations, cordoned)
	}
	var owned []string
	json.Unmarshal([]byte(node.Annotations[ownedLabels]), &owned) //nolint:errcheck // none owned
	for _, key := range owned {
		if _, wanted := k.Labels[key]; !wanted {
			delete(node.Labels, key)
		}
	}
	maps.Copy(node.Labels, map[string]string{"kubernetes.io/hostname": k.Name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
		"beta.kubernetes.io/os": "linux", "beta.kubernetes.io/arch": "amd64"})
	maps.Copy(node.Labels, k.Labels)
	node.Annotations[ownedLabels] = marshalled(slices.AppendSeq([]string{}, maps.Keys(k.Labels)))

	owned = nil
	json.Unmarshal([]byte(node.Annotations[ownedTaints]), &owned) //nolint:errcheck // none owned
	var keys []string
	for _, taint := range k.Taints {
		keys = append(keys, taint.Key)
	}
	node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool {
		return slices.Contains(owned, t.Key) && !slices.Contains(keys, t.Key)
	})
	for _, taint := range k.Taints {
		if !slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.MatchTaint(&taint) }) {
			node.Spec.Taints = append(node.Spec.Taints, taint)
		}
	}
	node.Annotations[ownedTaints] = marshalled(keys)
}

func marshalled(list []string) string {
	slices.Sort(list)
	text, _ := json.Marshal(list) // texts always can be
	return string(text)
}

func (a *Agent) fillStatus(node *corev1.Node, k *Kubelet) {
	node.Status.NodeInfo = corev1.NodeSystemInfo{MachineID: strings.ReplaceAll(k.Machine.UUID, "-", ""), SystemUUID: k.Machine.UUID, BootID: k.BootID,
		KernelVersion: "6.12.0-talos", OSImage: "Talos (" + k.Talos + ")", ContainerRuntimeVersion: "containerd://2.1.0",
		KubeletVersion: k.Version, OperatingSystem: "linux", Architecture: "amd64"}
	node.Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: k.IP}, {Type: corev1.NodeHostName, Address: k.Name}}
	node.Status.Capacity = corev1.ResourceList{"cpu": resource.MustParse("4"), "memory": resource.MustParse("8Gi"),
		"pods": resource.MustParse("110"), "ephemeral-storage": resource.MustParse("40Gi")}
	node.Status.Allocatable = node.Status.Capacity
	ready, reason, text := corev1.ConditionFalse, "KubeletNotReady", "container runtime network not ready: cni plugin not initialized"
	if k.CNI || a.hasNetwork(k.Name) {
		ready, reason, text = corev1.ConditionTrue, "KubeletReady", "kubelet is posting ready status"
	}
	setCondition(node, corev1.NodeReady, ready, reason, text)
	for _, kind := range []corev1.NodeConditionType{corev1.NodeMemoryPressure, corev1.NodeDiskPressure, corev1.NodePIDPressure} {
		setCondition(node, kind, corev1.ConditionFalse, "KubeletHasSufficient", "")
	}
}

// hasNetwork: the pod of the DaemonSet cilium runs there.
func (a *Agent) hasNetwork(node string) bool {
	pods, err := a.pods.Pods("kube-system").List(labels.Everything())
	return err == nil && slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		owner := metav1.GetControllerOf(pod)
		return pod.Spec.NodeName == node && owner != nil && owner.Kind == "DaemonSet" && owner.Name == "cilium" && pod.Status.Phase == corev1.PodRunning
	})
}

func setCondition(node *corev1.Node, kind corev1.NodeConditionType, status corev1.ConditionStatus, reason, text string) {
	now := metav1.Now()
	for i := range node.Status.Conditions {
		condition := &node.Status.Conditions[i]
		if condition.Type != kind {
			continue
		}
		if condition.Status != status || condition.Reason != reason {
			*condition = corev1.NodeCondition{Type: kind, Status: status, Reason: reason, Message: text, LastHeartbeatTime: now, LastTransitionTime: now}
		} else if time.Since(condition.LastHeartbeatTime.Time) > 20*time.Second {
			condition.LastHeartbeatTime = now
		}
		return
	}
	node.Status.Conditions = append(node.Status.Conditions,
		corev1.NodeCondition{Type: kind, Status: status, Reason: reason, Message: text, LastHeartbeatTime: now, LastTransitionTime: now})
}

// loseNode says what the controller manager says of a node that no longer reports, and of its pods, only sooner.
func (a *Agent) loseNode(ctx context.Context, node *corev1.Node) error {
	if err := a.losePods(ctx, node.Name); err != nil {
		return err
	}
	changed := node.DeepCopy()
	for _, condition := range node.Status.Conditions {
		if condition.Status != corev1.ConditionUnknown {
			setCondition(changed, condition.Type, corev1.ConditionUnknown, "NodeStatusUnknown", "Kubelet stopped posting node status.")
		}
	}
	if equality.Semantic.DeepEqual(node.Status, changed.Status) {
		return nil
	}
	_, err := a.api.nodes().UpdateStatus(ctx, changed, update)
	return err
}

func (a *Agent) losePods(ctx context.Context, node string) error {
	pods, err := a.pods.List(labels.Everything())
	for _, pod := range pods {
		if pod.Spec.NodeName != node || !podReady(pod) {
			continue
		}
		changed := pod.DeepCopy()
		for i := range changed.Status.Conditions {
			if condition := &changed.Status.Conditions[i]; condition.Type == corev1.PodReady {
				condition.Status, condition.LastTransitionTime = corev1.ConditionFalse, metav1.Now()
			}
		}
		if _, updateErr := a.api.pods(pod.Namespace).UpdateStatus(ctx, changed, update); !errors.IsNotFound(updateErr) {
			first(&err, updateErr)
		}
	}
	return err
}

func nodeReady(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}

// statusOf is what Talos knows of a Node.
func statusOf(node *corev1.Node) *k8s.NodeStatusSpec {
	status := &k8s.NodeStatusSpec{Nodename: node.Name, NodeReady: nodeReady(node), Unschedulable: node.Spec.Unschedulable,
		Labels: node.Labels, Annotations: node.Annotations}
	for _, cidr := range node.Spec.PodCIDRs {
		if prefix, err := netip.ParsePrefix(cidr); err == nil {
			status.PodCIDRs = append(status.PodCIDRs, prefix)
		}
	}
	return status
}

func (a *Agent) renewLease(ctx context.Context, name string) error {
	if time.Since(a.leases[name]) < 10*time.Second {
		return nil
	}
	now := metav1.NewMicroTime(time.Now())
	seconds := int32(40)
	leases := a.api.leases("kube-node-lease")
	lease, err := leases.Get(ctx, name, metav1.GetOptions{})
	if errors.IsNotFound(err) {
		lease = &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec: coordinationv1.LeaseSpec{HolderIdentity: &name, LeaseDurationSeconds: &seconds, RenewTime: &now}}
		_, err = leases.Create(ctx, lease, create)
	} else if err == nil {
		lease.Spec.RenewTime = &now
		_, err = leases.Update(ctx, lease, update)
	}
	if err == nil {
		a.leases[name] = time.Now()
	}
	return err
}
