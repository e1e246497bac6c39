// Port 6443 of the control planes: a certificate for today's addresses, and the release that the config names.
package kubernetes

import (
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"time"

	stdx509 "crypto/x509"

	"tbx/lab/pki"
)

// front hands requests on to the one kube-apiserver, in the name of the client's certificate (as any
// authenticating proxy does, by the aggregator's CA), tokens as they are.
type front struct {
	target    *url.URL
	transport *http.Transport
}

func newFront(k *Kubernetes) (*front, error) {
	encoded, err := pki.ClientCertificate(k.config.K8sAggregatorCAConfig().IssuingCA(), "front-proxy-client", "lab")
	if err != nil {
		return nil, err
	}
	certificate, err := tls.X509KeyPair(encoded.Crt, encoded.Key)
	if err != nil {
		return nil, err
	}
	target, err := url.Parse(k.client.Host)
	if err != nil {
		return nil, err
	}
	return &front{target, &http.Transport{
		TLSClientConfig:   &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: pki.Pool(k.config.KubernetesCA().Crt), Certificates: []tls.Certificate{certificate}},
		ForceAttemptHTTP2: true, MaxIdleConnsPerHost: 32, IdleConnTimeout: time.Minute,
	}}, nil
}

// Serve runs the API server's port of one control plane. Its certificate and the release of its config change meanwhile:
// they are asked each time, without the lock.
func (k *Kubernetes) Serve(listener net.Listener, certificate func() (*tls.Certificate, error), release func() string) (stop func()) {
	f := k.front
	proxy := &httputil.ReverseProxy{Transport: f.transport, FlushInterval: -1, Rewrite: f.rewrite, ErrorLog: log.New(io.Discard, "", 0),
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			http.Error(w, "the lab's proxy: "+err.Error(), http.StatusBadGateway)
		}}
	server := &http.Server{ReadHeaderTimeout: 30 * time.Second, ErrorLog: log.New(io.Discard, "", 0),
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/version" && r.Method == http.MethodGet {
				f.version(w, release)
				return
			}
			proxy.ServeHTTP(w, r)
		}),
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"},
			ClientAuth: tls.VerifyClientCertIfGiven, ClientCAs: pki.Pool(k.config.KubernetesCA().Crt),
			GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return certificate() }},
	}
	go server.ServeTLS(listener, "", "") //nolint:errcheck // ends with the listener
	return func() { server.Close() }
}

func (f *front) rewrite(r *httputil.ProxyRequest) {
	r.SetURL(f.target)
	for name := range r.Out.Header {
		if strings.HasPrefix(name, "X-Remote-") {
			r.Out.Header.Del(name)
		}
	}
	if certificate := client(r.In); certificate != nil {
		r.Out.Header.Del("Authorization")
		r.Out.Header.Set("X-Remote-User", certificate.Subject.CommonName)
		for _, group := range certificate.Subject.Organization {
			r.Out.Header.Add("X-Remote-Group", group)
		}
	} else if r.Out.Header.Get("Authorization") == "" {
		r.Out.Header.Set("X-Remote-User", "system:anonymous")
		r.Out.Header.Set("X-Remote-Group", "system:unauthenticated")
	}
}

func client(r *http.Request) *stdx509.Certificate {
	if r.TLS == nil || len(r.TLS.PeerCertificates) == 0 {
		return nil
	}
	return r.TLS.PeerCertificates[0]
}

// version is kube-apiserver's own answer under the release of the node's config.
func (f *front) version(w http.ResponseWriter, release func() string) {
	response, err := (&http.Client{Transport: f.transport, Timeout: 10 * time.Second}).Get(f.target.String() + "/version")
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer response.Body.Close()
	answer := map[string]any{}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	named := release()
	if parts := strings.Split(strings.TrimPrefix(named, "v"), "."); len(parts) >= 3 {
		answer["gitVersion"], answer["major"], answer["minor"] = named, parts[0], parts[1]
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(answer) //nolint:errcheck // the asker went away
}
