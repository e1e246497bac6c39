// Package host describes the host below the lab, simulated or stand-in: its machines, disks and addresses.
package host

import "context"

// Source is a host whose machines have no guests of their own: the lab's Talos is what runs in them.
type Source interface {
	// Next returns the host's current state, or nothing if the state has not changed.
	Next(ctx context.Context) (*World, error)
	// Stamp differs with each change of the host.
	Stamp() string
	// PowerOff tells the host that a machine switched itself off, as a guest does.
	PowerOff(machine Machine) error
	// Serves tells the host which service addresses answer at this machine's network card.
	Serves(machine Machine, addresses []string) error
}

// World is the document that `tbx world FILE show --format json` prints. For a stand-in host, the lab builds it.
type World struct {
	Stamp         string `json:"-"` // the host's stamp when this state was read
	FormatVersion int    `json:"format_version"`
	Switch        struct {
		Subnet  string `json:"subnet"`
		Gateway string `json:"gateway"`
	} `json:"switch"`
	Own      []Switch  `json:"-"`      // the clusters' own switches; only a stand-in host has them
	Hidden   []string  `json:"hidden"` // systems that must not answer: talos, kubernetes
	Machines []Machine `json:"machines"`
	Disks    []struct {
		ID         string `json:"id"`
		Node       string `json:"node"`
		Path       string `json:"path"`
		AttachedTo string `json:"attached_to"`
	} `json:"disks"`
}

// Switch is a cluster's own switch, which has no DHCP.
type Switch struct {
	ID      string
	Address string // the host's address on the switch, such as 10.77.5.1/24; empty if it has none
}

// Machine is one VM.
type Machine struct {
	Name    string `json:"name"`
	ID      string `json:"id"`
	UUID    string `json:"uuid"`
	MAC     string `json:"mac"`
	Power   string `json:"power"`
	BootID  string `json:"boot_id"` // new with each power-on
	Address string `json:"address"` // by DHCP
	Disk    string `json:"disk"`
	Image   string `json:"image"` // what it boots from a blank disk: the ISO v1.12.4-amd64; or what its disk is a copy of: v1.12.4-amd64.vhdx
	Medium  string `json:"-"`     // the file in the machine's DVD drive; only a stand-in host has one
	VM      `json:"-"`
}

// VM holds the further settings that QEMU needs. Only a stand-in host has them.
type VM struct {
	Processors    int
	Memory        int64   // bytes
	DiskSize      int64   // bytes; 0: not known
	DiskFile      string  // on this machine
	ShutdownAsked int64   // when the host last asked the guest to shut down
	Cards         [2]Card // in the order in which the VM got them; most VMs have one
	OwnCard       Card    // the card on the cluster's own switch, if the VM has two
}

// Card is a network card.
type Card struct {
	MAC       string
	Switch    string // the switch's ID; empty if the card is not connected
	Unplugged int    // how often it was disconnected
}

// Hides tells whether a system is to accept connections and never speak.
func (w *World) Hides(system string) bool {
	for _, name := range w.Hidden {
		if name == system {
			return true
		}
	}
	return false
}
