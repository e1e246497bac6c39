// Package host is what lies below the lab, whoever plays it: machines, disks, addresses.
package host

import "context"

// Source is a host whose machines have no guests of their own: the lab's Talos is what runs in them.
type Source interface {
	// Next gives the host as it is now, or nothing where it is as it was.
	Next(ctx context.Context) (*World, error)
	// Stamp differs with each change of the host.
	Stamp() string
	// PowerOff tells the host that a machine switched itself off, as a guest does.
	PowerOff(machine Machine) error
	// Serves tells the host which addresses of services it met at this machine's card, and at no other.
	Serves(machine Machine, addresses []string) error
}

// World is the document that `tbx world FILE show --format json` prints; of a stand-in host the lab makes it itself.
type World struct {
	Stamp         string `json:"-"` // of the host when it was like this
	FormatVersion int    `json:"format_version"`
	Switch        struct {
		Subnet  string `json:"subnet"`
		Gateway string `json:"gateway"`
	} `json:"switch"`
	Own      []Switch  `json:"-"`      // beside that one, each of a cluster; of a stand-in host alone
	Hidden   []string  `json:"hidden"` // systems that must not answer: talos, kubernetes
	Machines []Machine `json:"machines"`
	Disks    []struct {
		ID         string `json:"id"`
		Node       string `json:"node"`
		Path       string `json:"path"`
		AttachedTo string `json:"attached_to"`
	} `json:"disks"`
}

// Switch is one without DHCP.
type Switch struct {
	ID      string
	Address string // of the host, such as 10.77.5.1/24; empty: it has none there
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
	Medium  string `json:"-"`     // the file of this machine that lies in the drive; of a stand-in host alone
	VM      `json:"-"`
}

// VM is what a real guest needs besides; of a stand-in host alone.
type VM struct {
	Processors    int
	Memory        int64   // bytes
	DiskSize      int64   // bytes; 0: not known
	DiskFile      string  // on this machine
	ShutdownAsked int64   // when the host last asked the guest to shut down
	Cards         [2]Card // in the order in which the VM got them; most VMs have one
	OwnCard       Card    // the one for the cluster's own switch, if it has two
}

// Card is a network card.
type Card struct {
	MAC       string
	Switch    string // its ID; empty: none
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
