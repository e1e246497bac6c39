// The VMs' network: a bridge is the host's switch, and dnsmasq its DHCP and DNS. Behind it lie two fixed addresses, or the
// internet.
package main

import (
	"errors"
	"fmt"
	"log"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"tbx/lab/host"
)

const (
	bridge   = "switch"
	internet = "203.0.113.5" // registries and time servers; gone while there is no internet
	bench    = "203.0.113.1" // programs that run beside the guests
)

type network struct {
	state  string
	leaves bool // this machine leads its guests to the internet
	subnet string
	online bool
	dhcp   *exec.Cmd
	own    map[string]string // the host's address on each switch of a cluster's own, by the switch's ID
}

func newNetwork(state string, leaves bool) (*network, error) {
	n := &network{state: state, leaves: leaves, own: map[string]string{}}
	changes := []string{"link add " + bridge + " type bridge", "link set " + bridge + " up"}
	if leaves {
		n.close() // a test that was killed left it all behind
		if out, err := translation("-A").CombinedOutput(); err != nil {
			return nil, fmt.Errorf("iptables: %w: %s", err, out)
		}
	} else {
		changes = append(changes, "address add "+bench+"/32 dev lo")
	}
	for _, arguments := range changes {
		if err := ip(arguments); err != nil {
			return nil, err
		}
	}
	n.setInternet(true)
	return n, nil
}

// translation adds or deletes the rule by which guests go out under this machine's address.
func translation(verb string) *exec.Cmd {
	return exec.Command("iptables", "-t", "nat", verb, "POSTROUTING", "-s", "172.16.0.0/12", "!", "-o", bridge, "-j", "MASQUERADE")
}

func ip(arguments string) error {
	out, err := exec.Command("ip", strings.Fields(arguments)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("ip %s: %w: %s", arguments, err, out)
	}
	return nil
}

func (n *network) setInternet(online bool) {
	if online == n.online {
		return
	}
	if n.leaves {
		forwards := map[bool]string{true: "1", false: "0"}[online]
		if err := os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte(forwards), 0o644); err != nil {
			log.Print(err)
			return
		}
		n.online = online
		return
	}
	verb := map[bool]string{true: "add", false: "delete"}[online]
	if ip("address "+verb+" "+internet+"/32 dev lo") == nil {
		n.online = online
	}
}

func (n *network) leases() string { return filepath.Join(n.state, "leases") }

// follow gives the bridge the switch's address, and leases addresses of its subnet. As behind a real switch, a VM keeps its
// address from the previous subnet until its cable is pulled.
func (n *network) follow(subnet string) error {
	if subnet == "" || subnet == n.subnet {
		return nil
	}
	prefix, err := netip.ParsePrefix(subnet)
	if err != nil {
		return err
	}
	n.stopDHCP()
	for _, arguments := range []string{"address flush dev " + bridge, "address add " + subnet + " brd + dev " + bridge} {
		if err := ip(arguments); err != nil {
			return err
		}
	}
	if err := os.Remove(n.leases()); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	gateway, base := prefix.Addr().String(), prefix.Masked().Addr().As4()
	out, err := os.OpenFile(filepath.Join(n.state, "dnsmasq.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer out.Close()
	arguments := []string{"--keep-in-foreground", "--conf-file=/dev/null", "--log-facility=-", "--log-dhcp",
		"--no-hosts", "--user=root", "--interface=" + bridge, "--bind-interfaces", "--pid-file=", "--dhcp-authoritative", "--domain=mshome.net",
		"--dhcp-leasefile=" + n.leases(), "--dhcp-option=option:router," + gateway, "--dhcp-option=option:dns-server," + gateway,
		fmt.Sprintf("--dhcp-range=%d.%d.%d.10,%d.%d.%d.250,%s,24h", base[0], base[1], base[2], base[0], base[1], base[2],
			net.IP(net.CIDRMask(prefix.Bits(), 32)))}
	if !n.leaves {
		arguments = append(arguments, "--no-resolv", "--address=/time.cloudflare.com/"+internet)
	}
	n.dhcp = exec.Command("dnsmasq", arguments...)
	n.dhcp.Stdout, n.dhcp.Stderr = out, out
	n.dhcp.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	n.subnet = subnet
	return n.dhcp.Start()
}

func bridgeOf(id string) string { return "own" + id[:min(8, len(id))] }

// followOwn keeps a bridge for each cluster's own switch, with the host's address on it. These bridges have no DHCP.
func (n *network) followOwn(switches []host.Switch) error {
	there := map[string]bool{}
	for _, each := range switches {
		there[each.ID] = true
		name := bridgeOf(each.ID)
		address, known := n.own[each.ID]
		var changes []string
		if !known {
			changes = append(changes, "link add "+name+" type bridge", "link set "+name+" up")
		}
		if each.Address != address {
			changes = append(changes, "address flush dev "+name)
			if each.Address != "" {
				changes = append(changes, "address add "+each.Address+" brd + dev "+name)
			}
		}
		for _, arguments := range changes {
			if err := ip(arguments); err != nil {
				return err
			}
		}
		n.own[each.ID] = each.Address
	}
	for id := range n.own {
		if !there[id] {
			delete(n.own, id)
			if err := ip("link delete " + bridgeOf(id)); err != nil {
				return err
			}
		}
	}
	return nil
}

// connect puts the host's end of a network card on the bridge of a switch, or on none.
func (n *network) connect(card, switchID string) error {
	place := "master " + bridge
	if _, isOwn := n.own[switchID]; isOwn {
		place = "master " + bridgeOf(switchID)
	} else if switchID == "" {
		place = "nomaster"
	}
	return ip("link set " + card + " " + place + " up")
}

func (n *network) stopDHCP() {
	if n.dhcp != nil {
		_ = n.dhcp.Process.Kill()
		_ = n.dhcp.Wait()
		n.dhcp = nil
	}
}

// close removes what was set up, which matters when the VMs share this machine's network.
func (n *network) close() {
	n.stopDHCP()
	if !n.leaves {
		return
	}
	_ = translation("-D").Run()
	_ = ip("link delete " + bridge)
	_ = n.followOwn(nil)
}

// macOf returns the MAC that has leased an address. A lease is a line: END MAC ADDRESS NAME CLIENT.
func (n *network) macOf(address string) string {
	text, _ := os.ReadFile(n.leases())
	for _, line := range strings.Split(string(text), "\n") {
		if words := strings.Fields(line); len(words) > 2 && words[2] == address {
			return words[1]
		}
	}
	return ""
}

// serveTime runs a minimal SNTP server (RFC 4330).
func serveTime() error {
	server, err := net.ListenPacket("udp4", internet+":123") // answers must come from this address
	if err != nil {
		return err
	}
	go func() {
		question := make([]byte, 512)
		for {
			size, who, err := server.ReadFrom(question)
			if err != nil {
				return
			}
			if size >= 48 {
				_, _ = server.WriteTo(timeAnswer(question, time.Now()), who)
			}
		}
	}()
	return nil
}

func timeAnswer(question []byte, now time.Time) []byte {
	const of1900 = 2208988800 // seconds before Unix time
	stamp := make([]byte, 8)
	for i, part := range []uint64{uint64(now.Unix() + of1900), uint64(now.Nanosecond()) << 32 / 1e9} {
		for digit := range 4 {
			stamp[4*i+digit] = byte(part >> (24 - 8*digit))
		}
	}
	answer := make([]byte, 48)
	copy(answer, []byte{0x24, 2, 6, 0xec}) // version 4, a server; second stratum; every 64 s; exact to a microsecond
	copy(answer[12:], "TIME")
	copy(answer[16:], stamp)
	copy(answer[24:], question[40:48]) // when it was asked, by the asker's clock
	copy(answer[32:], stamp)
	copy(answer[40:], stamp)
	return answer
}
