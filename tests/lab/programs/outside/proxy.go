// An HTTPS proxy that answers every request itself.
package main

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/siderolabs/crypto/x509"

	"tbx/lab/pki"
)

// proxy speaks TLS with a certificate of its own authority for each name.
type proxy struct {
	authority *x509.PEMEncodedCertificateAndKey
	taken     connections

	mu           sync.Mutex
	certificates map[string]*tls.Certificate
}

func newProxy(answer http.Handler) (*proxy, error) {
	authority, err := x509.NewSelfSignedCertificateAuthority(x509.ECDSA(true), x509.Organization("tbx tests"),
		x509.NotAfter(time.Now().Add(24*time.Hour)))
	if err != nil {
		return nil, err
	}
	p := &proxy{authority: x509.NewCertificateAndKeyFromCertificateAuthority(authority), taken: make(connections),
		certificates: map[string]*tls.Certificate{}}
	server := &http.Server{Handler: answer, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(p.taken) }()
	return p, nil
}

// ServeHTTP takes over a CONNECT request in place of the server that it names.
func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name, _, err := net.SplitHostPort(r.Host)
	if err != nil || r.Method != http.MethodConnect {
		http.Error(w, "only https goes this way", http.StatusBadRequest)
		return
	}
	certificate, err := p.certificate(name)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	connection, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	if _, err := connection.Write([]byte("HTTP/1.1 200 Connection established\r\n\r\n")); err != nil {
		return
	}
	p.taken <- tls.Server(connection, &tls.Config{Certificates: []tls.Certificate{*certificate}, MinVersion: tls.VersionTLS12})
}

func (p *proxy) certificate(name string) (*tls.Certificate, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if known := p.certificates[name]; known != nil {
		return known, nil
	}
	certificate, err := pki.ServerCertificate(p.authority, []string{name})
	if err == nil {
		p.certificates[name] = certificate
	}
	return certificate, err
}

// connections is a listener that returns connections which the proxy has already accepted.
type connections chan net.Conn

func (c connections) Accept() (net.Conn, error) { return <-c, nil }
func (c connections) Close() error              { return nil }
func (c connections) Addr() net.Addr            { return &net.TCPAddr{} }
