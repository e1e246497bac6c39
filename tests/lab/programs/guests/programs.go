// Runs the control plane's programs of emulated guests on this machine, at full speed. tests/lab/programs/remote asks for them.
package main

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"
)

type programs struct {
	options Options
	network *network

	mu      sync.Mutex
	guests  map[string]string   // the ID of each network card's VM, by MAC
	running map[string]*program // by the VM's ID and the program's name
	etcd    map[string]*etcdWay // by the VM's ID
}

type program struct {
	process *exec.Cmd
	ended   chan struct{}
	port    int
	folder  string
	moved   func(string) string // rewrites the guest's paths and ports for this machine
}

// etcdWay leads from a port of this machine to the etcd of a guest, by connections that the guest made.
type etcdWay struct {
	port    int
	offered chan net.Conn
	open    sync.Map // all of the guest's connections, offered or in use
}

func newPrograms(options Options, network *network) *programs {
	return &programs{options: options, network: network, guests: map[string]string{}, running: map[string]*program{},
		etcd: map[string]*etcdWay{}}
}

func (p *programs) serve() error {
	listener, err := net.Listen("tcp", bench+":8080")
	if err != nil {
		return err
	}
	server := &http.Server{Handler: p, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	offers, err := net.Listen("tcp", bench+":2379")
	if err != nil {
		return err
	}
	go func() {
		for {
			connection, err := offers.Accept()
			if err != nil {
				return
			}
			if way, err := p.wayToEtcd(p.asker(connection.RemoteAddr().String())); err == nil {
				way.open.Store(connection, nil)
				go func() { way.offered <- connection }()
			}
		}
	}()
	return nil
}

// know notes to which VM a network card belongs.
func (p *programs) know(mac, guest string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.guests[mac] = guest
}

// asker is the ID of the VM that has this address, whichever of its cards it uses.
func (p *programs) asker(address string) string {
	ip, _, _ := net.SplitHostPort(address)
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.guests[p.network.macOf(ip)]
}

// ServeHTTP restarts a program with the guest's arguments and files, and answers with the port on which it listens. A request to
// /files replaces the files of a running program.
func (p *programs) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	guest, name := p.asker(r.RemoteAddr), r.URL.Query().Get("name")
	port, err := 0, error(nil)
	if r.URL.Path == "/files" {
		err = p.replaceFiles(guest+name, r.Body)
	} else {
		port, err = p.start(guest, name, r.URL.Query().Get("release"), r.URL.Query()["argument"], r.Body)
	}
	if err != nil {
		log.Printf("%s: %v", name, err)
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	_ = json.NewEncoder(w).Encode(map[string]int{"port": port})
}

func (p *programs) start(guest, name, release string, arguments []string, files io.Reader) (int, error) {
	if guest == "" || filepath.Base(name) != name {
		return 0, errors.New("nobody here knows who asks, or for what")
	}
	way, err := p.wayToEtcd(guest)
	if err != nil {
		return 0, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	port, err := freePort()
	if err != nil {
		return 0, err
	}
	if before := p.running[guest+name]; before != nil { // the other programs know the API server by its port
		p.end(guest + name)
		<-before.ended
		port = before.port
	}
	api := port
	if server := p.running[guest+"kube-apiserver"]; server != nil {
		api = server.port
	}
	folder := filepath.Join(p.options.State, guest, name)
	moved := func(text string) string { return here(text, folder, api, way.port) }
	if err := unpack(files, folder, moved); err != nil {
		return 0, err
	}
	for i, argument := range arguments {
		arguments[i] = moved(argument)
	}
	out, err := os.Create(filepath.Join(folder, "log"))
	if err != nil {
		return 0, err
	}
	defer out.Close()
	data, err := programOfRelease(p.options.Tools, name, release)
	if err != nil {
		return 0, err
	}
	own := filepath.Join(folder, name)
	if err := errors.Join(os.RemoveAll(own), os.WriteFile(own, data, 0o700)); err != nil {
		return 0, err
	}
	arguments = append(arguments, fmt.Sprintf("--secure-port=%d", port))
	if name != "kube-apiserver" {
		// The kubelet's probes have to reach the program, and an emulated etcd may be too slow to renew a lease in time.
		arguments = append(arguments, "--bind-address="+bench, "--leader-elect=false")
	}
	process := exec.Command("./"+name, arguments...)
	process.Stdout, process.Stderr, process.Dir = out, out, folder
	process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := process.Start(); err != nil {
		return 0, err
	}
	ended := make(chan struct{})
	go func() { _ = process.Wait(); close(ended) }()
	p.running[guest+name] = &program{process, ended, port, folder, moved}
	log.Printf("%s runs beside %s", name, guest)
	return port, nil
}

func (p *programs) replaceFiles(key string, files io.Reader) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	running := p.running[key]
	if running == nil {
		return errors.New("it does not run")
	}
	return unpack(files, running.folder, running.moved)
}

var (
	guestFolders = regexp.MustCompile(`/(system|var/log/audit)/`)
	guestAPI     = regexp.MustCompile(`(localhost|127\.0\.0\.1):(6443|7445)`)
	guestEtcd    = regexp.MustCompile(`(localhost|127\.0\.0\.1):2379`)
)

// here rewrites the guest's paths and server addresses in a text for this machine.
func here(text, folder string, api, etcd int) string {
	text = guestFolders.ReplaceAllString(text, folder+"/$1/")
	text = guestAPI.ReplaceAllString(text, fmt.Sprintf("$1:%d", api))
	return guestEtcd.ReplaceAllString(text, fmt.Sprintf("$1:%d", etcd))
}

func unpack(files io.Reader, folder string, moved func(string) string) error {
	if err := os.MkdirAll(filepath.Join(folder, "var/log/audit/kube"), 0o700); err != nil {
		return err
	}
	for archive := tar.NewReader(files); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil || !filepath.IsLocal(header.Name) {
			return fmt.Errorf("the files of the program: %s %w", header.Name, err)
		}
		data, err := io.ReadAll(archive)
		if err != nil {
			return err
		}
		place := filepath.Join(folder, header.Name)
		if err := os.MkdirAll(filepath.Dir(place), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(place, []byte(moved(string(data))), 0o600); err != nil {
			return err
		}
	}
}

// end kills a program. The caller holds the lock.
func (p *programs) end(key string) {
	if running := p.running[key]; running != nil {
		_ = running.process.Process.Kill()
		delete(p.running, key)
	}
}

// stop ends all programs of a machine that is off.
func (p *programs) stop(guest string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key := range p.running {
		if strings.HasPrefix(key, guest) {
			p.end(key)
		}
	}
}

// cutEtcd closes the connections to the etcd of a guest that loses an address. TCP would need minutes to notice, and a real
// API server, which reaches etcd on its own machine, would not be affected at all.
func (p *programs) cutEtcd(guest string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if way := p.etcd[guest]; way != nil {
		way.open.Range(func(connection, _ any) bool { _ = connection.(net.Conn).Close(); return true })
	}
}

func (p *programs) wayToEtcd(guest string) (*etcdWay, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if way := p.etcd[guest]; way != nil {
		return way, nil
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	way := &etcdWay{port: listener.Addr().(*net.TCPAddr).Port, offered: make(chan net.Conn)}
	p.etcd[guest] = way
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go way.lead(client)
		}
	}()
	return way, nil
}

// lead joins a client to a connection that the guest offered. One byte tells the guest that the connection is in use.
func (w *etcdWay) lead(client net.Conn) {
	defer client.Close()
	select {
	case guest := <-w.offered:
		defer w.open.Delete(guest)
		defer guest.Close()
		if _, err := guest.Write([]byte{1}); err != nil {
			return
		}
		go func() { _, _ = io.Copy(guest, client); guest.Close() }()
		_, _ = io.Copy(client, guest)
	case <-time.After(10 * time.Second):
	}
}

func freePort() (int, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port, nil
}
