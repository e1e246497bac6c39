// Static pods of the control plane, shown as mirror pods with the annotations that `talosctl upgrade-k8s` waits for.
package agent

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	mirrorAnnotation = "kubernetes.io/config.mirror"
	configAnnotation = "talos.dev/config-version"
)

// StaticPod is what a mirror pod is made from.
type StaticPod struct {
	Image   string
	Version string // of the config resource
}

func isMirror(pod *corev1.Pod) bool { return pod.Annotations[mirrorAnnotation] != "" }

func (a *Agent) syncStaticPods(ctx context.Context, kubelets map[string]*Kubelet) (err error) {
	for _, name := range slices.Sorted(maps.Keys(kubelets)) {
		node, nodeErr := a.nodes.Get(name)
		if nodeErr != nil {
			continue // no mirror pod without a Node
		}
		for _, component := range slices.Sorted(maps.Keys(kubelets[name].StaticPods)) {
			first(&err, a.syncStaticPod(ctx, node, kubelets[name], component))
		}
	}
	return err
}

// syncStaticPod replaces a mirror pod whose config changed, as kubelets do.
func (a *Agent) syncStaticPod(ctx context.Context, node *corev1.Node, k *Kubelet, component string) error {
	pods := a.api.pods("kube-system")
	wanted := k.StaticPods[component]
	pod, err := a.pods.Pods("kube-system").Get(component + "-" + k.Name)
	if err == nil {
		if pod.Annotations[configAnnotation] == wanted.Version && pod.Spec.Containers[0].Image == wanted.Image {
			if podReady(pod) && pod.Status.HostIP == k.IP {
				return nil
			}
			return a.startMirror(ctx, pod.DeepCopy(), k)
		}
		now := int64(0)
		if err := pods.Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: &now}); err != nil && !errors.IsNotFound(err) {
			return err
		}
	} else if !errors.IsNotFound(err) {
		return err
	}
	controller := true
	pod = &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: component + "-" + k.Name, Labels: map[string]string{"k8s-app": component, "component": component, "tier": "control-plane"},
			Annotations: map[string]string{mirrorAnnotation: wanted.Version, "kubernetes.io/config.hash": wanted.Version, "kubernetes.io/config.source": "file",
				configAnnotation: wanted.Version, "talos.dev/secrets-version": "1"},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID, Controller: &controller}}},
		Spec: corev1.PodSpec{NodeName: k.Name, HostNetwork: true, PriorityClassName: "system-cluster-critical",
			Containers:  []corev1.Container{{Name: component, Image: wanted.Image, Command: []string{"/usr/local/bin/" + component}}},
			Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute}}},
	}
	created, err := pods.Create(ctx, pod, create)
	if errors.IsAlreadyExists(err) { // the look is a little old
		return nil
	}
	if err != nil {
		return err
	}
	return a.startMirror(ctx, created, k)
}

func (a *Agent) startMirror(ctx context.Context, pod *corev1.Pod, k *Kubelet) error {
	now := metav1.Now()
	pod.Status.StartTime, pod.Status.HostIP, pod.Status.PodIP = &now, k.IP, k.IP
	pod.Status.HostIPs, pod.Status.PodIPs = []corev1.HostIP{{IP: k.IP}}, []corev1.PodIP{{IP: k.IP}}
	fillPodStatus(pod, false)
	_, err := a.api.pods(pod.Namespace).UpdateStatus(ctx, pod, update)
	if errors.IsConflict(err) || errors.IsNotFound(err) {
		return nil
	}
	return err
}
