// Outside stands in for the internet: registries, chart repositories and releases, under their public names. A client reaches
// them by using it as its proxy and trusting its certificates. No request leaves this machine.
package main

import (
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

func main() {
	folder := flag.String("folder", "", "where ca.pem is written, and requests.log")
	charts := flag.String("charts", "", "the folder with the charts that all repositories have")
	tools := flag.String("tools", "", "the folder with the programs that are released: talosctl, kubectl, helm")
	disk := flag.String("disk", "", "a disk image that is published as Talos' own (default: one of a few bytes)")
	images := flag.String("images", "", "a registry with images that run, such as http://203.0.113.5 (default: those of a few bytes)")
	flag.Parse()
	if *folder == "" || *charts == "" || *tools == "" || flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := serve(*folder, *charts, *tools, *disk, *images); err != nil {
		log.Fatal(err)
	}
}

func serve(folder, charts, tools, disk, images string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	requests, err := os.Create(filepath.Join(folder, "requests.log"))
	if err != nil {
		return err
	}
	packed, err := packCharts(charts)
	if err != nil {
		return err
	}
	publishers := newPublishers(packed, tools, disk, images)
	counted := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(requests, "%s https://%s%s\n", r.Method, r.Host, r.URL.Path)
		publishers.ServeHTTP(w, r)
	})
	proxy, err := newProxy(counted)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(folder, "ca.pem"), proxy.authority.Crt, 0o600); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Printf("ready http://%s\n", listener.Addr()) // the test waits for this line
	server := &http.Server{Handler: proxy, ReadHeaderTimeout: time.Minute}
	return server.Serve(listener)
}
