// Guests lets the machines of a stand-in host run for real: each is a VM under QEMU that starts from the virtual disk which tbx
// wrote. The VMs' network has no way out, unless --internet asks for one.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"tbx/lab/host"
)

func main() {
	var standIn host.StateFile
	var options Options
	flag.StringVar(&standIn.File, "host", "", "the state of a stand-in host")
	flag.StringVar(&standIn.Drives, "drives", "", "the folder with that host's drives")
	flag.StringVar(&options.State, "state", "", "folder for consoles, leases, firmware and logs; while it has a file `offline`, there is no internet")
	flag.StringVar(&options.Tools, "tools", "", "folder of kubelet, etcd, kube-apiserver and their like")
	flag.StringVar(&options.KubeletTools, "kubelet-tools", "", "an archive of what the kubelet calls: mount, nsenter …")
	flag.StringVar(&options.Kernel, "kernel", "", "a kernel to try whether this machine's processor can be used (KVM)")
	flag.BoolVar(&options.Internet, "internet", false, "lead the guests to the internet, in place of a registry and a time server of this machine")
	flag.Parse()
	if standIn.File == "" || standIn.Drives == "" || options.State == "" || options.Tools == "" || flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, &standIn, options); err != nil {
		log.Fatal(err)
	}
}

// Options say where things are.
type Options struct {
	State, Tools, KubeletTools, Kernel string
	Internet                           bool
}

func run(ctx context.Context, source *host.StateFile, options Options) error {
	if err := os.MkdirAll(options.State, 0o700); err != nil {
		return err
	}
	accelerated := worksWithKVM(ctx, options.Kernel)
	if options.Internet && !accelerated {
		return errors.New("this machine's processor can't be used (KVM), and emulated nodes are too slow for published images")
	}
	network, err := newNetwork(options.State, options.Internet)
	if err != nil {
		return err
	}
	defer network.close()
	programs := newPrograms(options, network)
	if !options.Internet {
		for _, serve := range []func() error{newRegistry(options, accelerated).serve, programs.serve, serveTime} {
			if err := serve(); err != nil {
				return err
			}
		}
	}
	machines := &machines{options: options, source: source, network: network, programs: programs, accelerated: accelerated,
		running: map[string]*machine{}}
	defer machines.stopAll()
	fmt.Printf("ready, %s\n", map[bool]string{true: "with KVM", false: "emulated"}[accelerated]) // the test waits for this line
	for ctx.Err() == nil {
		network.setInternet(!exists(filepath.Join(options.State, "offline")))
		world, err := source.Next(ctx)
		if err != nil {
			log.Print(err)
		} else if world != nil {
			if err := errors.Join(network.follow(world.Switch.Subnet), network.followOwn(world.Own)); err != nil {
				return err
			}
			machines.follow(world.Machines)
		}
		machines.notice()
		time.Sleep(200 * time.Millisecond)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
