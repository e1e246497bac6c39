// A typed client for the few resources that the agent uses. client-go's own clientset and informers know every resource of
// Kubernetes, and would double the time to compile the lab.
package agent

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/gentype"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// scheme knows the types of the four API groups.
var (
	scheme     = runtime.NewScheme()
	parameters = runtime.NewParameterCodec(scheme)
)

func init() {
	groups := runtime.NewSchemeBuilder(corev1.AddToScheme, appsv1.AddToScheme, coordinationv1.AddToScheme, networkingv1.AddToScheme)
	utilruntime.Must(groups.AddToScheme(scheme))
}

// client has a connection for each API group.
type client struct {
	core, apps, coordination, networking rest.Interface
	informers                            []cache.SharedIndexInformer
}

func newClient(config *rest.Config) *client {
	connect := func(path string, group schema.GroupVersion) rest.Interface {
		own := rest.CopyConfig(config)
		own.APIPath, own.GroupVersion = path, &group
		own.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
		connection, err := rest.RESTClientFor(own)
		utilruntime.Must(err)
		return connection
	}
	return &client{
		core:         connect("/api", corev1.SchemeGroupVersion),
		apps:         connect("/apis", appsv1.SchemeGroupVersion),
		coordination: connect("/apis", coordinationv1.SchemeGroupVersion),
		networking:   connect("/apis", networkingv1.SchemeGroupVersion),
	}
}

// object is a pointer to a Kubernetes object of type T.
type object[T any] interface {
	*T
	runtime.Object
	metav1.Object
}

// typed returns the client for one resource in one namespace.
func typed[T any, P object[T]](group rest.Interface, resource, namespace string) *gentype.Client[P] {
	return gentype.NewClient(resource, group, parameters, namespace, func() P { return new(T) })
}

func (c *client) nodes() *gentype.Client[*corev1.Node] {
	return typed[corev1.Node](c.core, "nodes", "")
}

func (c *client) volumes() *gentype.Client[*corev1.PersistentVolume] {
	return typed[corev1.PersistentVolume](c.core, "persistentvolumes", "")
}

func (c *client) pods(namespace string) *gentype.Client[*corev1.Pod] {
	return typed[corev1.Pod](c.core, "pods", namespace)
}

func (c *client) services(namespace string) *gentype.Client[*corev1.Service] {
	return typed[corev1.Service](c.core, "services", namespace)
}

func (c *client) configMaps(namespace string) *gentype.Client[*corev1.ConfigMap] {
	return typed[corev1.ConfigMap](c.core, "configmaps", namespace)
}

func (c *client) leases(namespace string) *gentype.Client[*coordinationv1.Lease] {
	return typed[coordinationv1.Lease](c.coordination, "leases", namespace)
}

// ingresses lists the Ingresses of all namespaces.
func (c *client) ingresses(ctx context.Context) (*networkingv1.IngressList, error) {
	list := &networkingv1.IngressList{}
	return list, c.networking.Get().Resource("ingresses").Do(ctx).Into(list)
}

// bind assigns a pod to a Node.
func (c *client) bind(ctx context.Context, pod *corev1.Pod, node string) error {
	binding := &corev1.Binding{ObjectMeta: metav1.ObjectMeta{Name: pod.Name, UID: pod.UID},
		Target: corev1.ObjectReference{Kind: "Node", Name: node}}
	return c.core.Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("binding").
		VersionedParams(&create, parameters).Body(binding).Do(ctx).Error()
}

// cached returns a cache of a resource in all namespaces. startCaches fills it.
func (c *client) cached(group rest.Interface, resource string, example runtime.Object) cache.Indexer {
	informer := cache.NewSharedIndexInformer(cache.NewListWatchFromClient(group, resource, "", fields.Everything()), example, 0,
		cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	c.informers = append(c.informers, informer)
	return informer.GetIndexer()
}

// startCaches returns when all caches are filled. They follow the API server until the context ends.
func (c *client) startCaches(ctx context.Context) {
	for _, informer := range c.informers {
		go informer.RunWithContext(ctx)
	}
	for _, informer := range c.informers {
		cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)
	}
}
