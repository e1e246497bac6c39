// Package agent stands in for kubelets, scheduler and load balancer: it writes into the real API server what those would.
package agent

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"net/netip"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	apitypes "k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	apps "k8s.io/client-go/listers/apps/v1"
	core "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/rest"
)

// Surroundings are what the agent is handed of the machines, none of which it knows itself.
type Surroundings struct {
	// Kubelets are those that run now, by the names of their Nodes; nothing is done while Kubernetes does not answer.
	Kubelets func() (running map[string]*Kubelet, answers bool)
	// Cordoned tells whether the Talos of a Node without a kubelet cordoned it on its way down.
	Cordoned func(node string) bool
	// Delay is how long something takes that takes `seconds` at speed 1.
	Delay func(seconds float64) time.Duration
	Host  Host
}

// Agent works for one cluster.
type Agent struct {
	Surroundings
	api     *client
	objects *dynamic.DynamicClient

	nodes    core.NodeLister
	pods     core.PodLister
	services core.ServiceLister
	claims   core.PersistentVolumeClaimLister
	sets     apps.DaemonSetLister

	gone      map[string]time.Time // since when a Node has no kubelet
	addresses map[string]int       // last pod address per node
	leases    map[string]time.Time // renewed
	pools     []addressPool
	pooled    time.Time
	ingress   map[netip.Addr]*http.Server
	speaker   speaker
	complaint string
}

// New makes an agent that speaks to the API server as `client` says.
func New(client *rest.Config, surroundings Surroundings) *Agent {
	a := &Agent{Surroundings: surroundings, speaker: speaker{host: surroundings.Host},
		api: newClient(client), objects: dynamic.NewForConfigOrDie(client),
		gone: map[string]time.Time{}, addresses: map[string]int{}, leases: map[string]time.Time{}, ingress: map[netip.Addr]*http.Server{}}
	a.nodes = core.NewNodeLister(a.api.cached(a.api.core, "nodes", &corev1.Node{}))
	a.pods = core.NewPodLister(a.api.cached(a.api.core, "pods", &corev1.Pod{}))
	a.services = core.NewServiceLister(a.api.cached(a.api.core, "services", &corev1.Service{}))
	a.claims = core.NewPersistentVolumeClaimLister(a.api.cached(a.api.core, "persistentvolumeclaims", &corev1.PersistentVolumeClaim{}))
	a.sets = apps.NewDaemonSetLister(a.api.cached(a.api.apps, "daemonsets", &appsv1.DaemonSet{}))
	return a
}

// Run goes round until Kubernetes ends. While it is frozen nothing is done.
func (a *Agent) Run(ctx context.Context) {
	defer a.closeIngress()
	a.api.startCaches(ctx)
	for ctx.Err() == nil {
		if kubelets, answers := a.Kubelets(); answers {
			round, cancel := context.WithTimeout(ctx, 10*time.Second)
			a.round(round, kubelets)
			cancel()
		}
		select {
		case <-ctx.Done():
		case <-time.After(150 * time.Millisecond):
		}
	}
}

// round is one look at everything; what fails is tried again in the next.
func (a *Agent) round(ctx context.Context, kubelets map[string]*Kubelet) {
	for _, step := range []func(context.Context, map[string]*Kubelet) error{
		a.syncNodes, a.syncStaticPods, a.syncPods, a.syncServices, a.syncIngress, a.syncClaims,
	} {
		if err := step(ctx, kubelets); err != nil && ctx.Err() == nil {
			if err.Error() != a.complaint {
				a.complaint = err.Error()
				log.Printf("kubernetes agent: %v", err)
			}
		}
	}
}

// Unsettled tells what still says that a machine lives which is gone; empty when nothing does.
func (a *Agent) Unsettled() string {
	kubelets, _ := a.Kubelets()
	nodes, err := a.nodes.List(labels.Everything())
	if err != nil {
		return err.Error()
	}
	for _, node := range nodes {
		if kubelets[node.Name] == nil && nodeReady(node) {
			return fmt.Sprintf("node %s is ready without a kubelet", node.Name)
		}
	}
	pods, err := a.pods.List(labels.Everything())
	if err != nil {
		return err.Error()
	}
	ready := map[apitypes.UID]int32{}
	for _, pod := range pods {
		if !podReady(pod) || pod.Spec.NodeName == "" {
			continue
		}
		if kubelets[pod.Spec.NodeName] == nil {
			return fmt.Sprintf("pod %s/%s is ready without a kubelet", pod.Namespace, pod.Name)
		}
		if owner := metav1.GetControllerOf(pod); owner != nil {
			ready[owner.UID]++
		}
	}
	sets, err := a.sets.List(labels.Everything())
	if err != nil {
		return err.Error()
	}
	for _, set := range sets {
		if set.Status.NumberReady != ready[set.UID] {
			return fmt.Sprintf("daemon set %s/%s counts %d ready pods of %d", set.Namespace, set.Name, set.Status.NumberReady, ready[set.UID])
		}
	}
	return ""
}

var (
	create = metav1.CreateOptions{FieldManager: "lab"}
	update = metav1.UpdateOptions{FieldManager: "lab"}
)

// first keeps the first error of several; a conflict is none, the next round looks again.
func first(err *error, next error) {
	if *err == nil && !errors.IsConflict(next) {
		*err = next
	}
}
