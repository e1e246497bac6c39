// The stand-in host of tests/hyperv_host, on which tbx's PowerShell scripts run, as the host.
package host

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"tbx/lab/store"
)

// StateFile reads the file that the host's cmdlets keep, and changes it as they do.
type StateFile struct {
	File   string
	Drives string // holds a folder for each drive
	seen   string // the stamp of what was read last, empty while something there still comes to its end
}

// hostFile is what the lab needs of that file.
type hostFile struct {
	Switches []struct {
		ID     string `json:"id"`
		HostIP string `json:"hostIp"`
		Prefix int    `json:"prefix"`
	} `json:"switches"`
	Machines []hostMachine `json:"machines"`
	Leases   []struct {
		Machine string `json:"machine"`
		IP      string `json:"ip"`
	} `json:"leases"`
}

type hostMachine struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	State    string `json:"state"`
	BiosGUID string `json:"biosGuid"`
	Notes    string `json:"notes"`
	UpTicks  int64  `json:"upTicks"` // since when it runs
	CPUs     int    `json:"cpus"`
	Memory   int64  `json:"memory"`
	Next     *struct {
		State string `json:"state"`
		Ticks int64  `json:"ticks"`
	} `json:"next"`
	Drives []struct {
		Kind string `json:"kind"`
		Path string `json:"path"`
	} `json:"drives"`
	Nics []struct {
		MAC       string `json:"mac"`
		Switch    string `json:"switchId"`
		Unplugged int    `json:"unplugged"`
	} `json:"nics"`
}

// withColons is a MAC as Linux writes it.
func withColons(mac string) string {
	return strings.ToLower(strings.TrimSuffix(regexp.MustCompile("..").ReplaceAllString(mac, "$0:"), ":"))
}

func (h *StateFile) Stamp() string { return stampOf(h.File) }

func (h *StateFile) Next(context.Context) (*World, error) {
	stamp := h.Stamp()
	if stamp == h.seen {
		return nil, nil
	}
	world := World{Stamp: stamp}
	data, err := os.ReadFile(h.File)
	if errors.Is(err, fs.ErrNotExist) {
		return &world, nil // nothing was ever made on it
	}
	var file hostFile
	if err == nil {
		err = json.Unmarshal(data, &file)
	}
	if err != nil {
		return nil, fmt.Errorf("the state of the host: %w", err)
	}
	if len(file.Switches) > 0 {
		world.Switch.Gateway = file.Switches[0].HostIP
		world.Switch.Subnet = fmt.Sprintf("%s/%d", file.Switches[0].HostIP, file.Switches[0].Prefix)
	}
	for _, own := range file.Switches[min(1, len(file.Switches)):] {
		address := ""
		if own.HostIP != "" {
			address = fmt.Sprintf("%s/%d", own.HostIP, own.Prefix)
		}
		world.Own = append(world.Own, Switch{own.ID, address})
	}
	addresses := map[string]string{}
	for _, lease := range file.Leases {
		addresses[lease.Machine] = lease.IP
	}
	h.seen = stamp
	for _, machine := range file.Machines {
		if machine.Next != nil && !machine.arrive(ticks(time.Now())) {
			h.seen = ""
		}
		world.Machines = append(world.Machines, h.machine(machine, addresses[machine.ID]))
	}
	return &world, nil
}

// ticks are what .NET counts: 100 ns since the year 1.
func ticks(now time.Time) int64 {
	const of1970 = 621355968000000000
	return of1970 + now.UnixNano()/100
}

// arrive completes what the machine is in the middle of, when it is time: nobody writes that into the file.
func (m *hostMachine) arrive(now int64) bool {
	if m.Next.Ticks > now {
		return false
	}
	m.State = m.Next.State
	if m.State == "Running" && m.UpTicks == 0 {
		m.UpTicks = m.Next.Ticks
	}
	if m.State == "Off" || m.State == "Saved" {
		m.UpTicks = 0
	}
	return true
}

// machine: one that was saved starts anew later, which is all that the lab can do for it.
func (h *StateFile) machine(m hostMachine, address string) Machine {
	machine := Machine{Name: m.Name, ID: m.ID, UUID: m.BiosGUID, Power: "off", Address: address}
	machine.Processors, machine.Memory = m.CPUs, m.Memory
	if m.Next != nil && m.Next.State == "Off" {
		machine.ShutdownAsked = m.Next.Ticks
	}
	if m.UpTicks != 0 {
		machine.Power, machine.BootID = "running", fmt.Sprint(m.UpTicks)
	}
	if strings.HasPrefix(m.State, "Paused") {
		machine.Power = "paused"
	}
	for i, nic := range m.Nics[:min(len(m.Nics), len(machine.Cards))] {
		machine.Cards[i] = Card{withColons(nic.MAC), nic.Switch, nic.Unplugged}
	}
	var mark struct {
		Image  string
		OwnMAC string `json:"own_mac"`
	}
	_ = json.Unmarshal([]byte(m.Notes), &mark)
	machine.MAC, machine.OwnCard = machine.Cards[0].MAC, machine.Cards[1]
	if len(m.Nics) > 1 && mark.OwnMAC == machine.MAC { // it got its second card later, and that one asks DHCP now
		machine.MAC, machine.OwnCard = machine.Cards[1].MAC, machine.Cards[0]
	}
	machine.Image = mark.Image
	for _, drive := range m.Drives {
		if drive.Kind == "disk" && machine.Disk == "" {
			machine.Disk, machine.DiskSize = h.disk(drive.Path)
			machine.DiskFile = h.local(drive.Path)
		}
		if drive.Kind == "dvd" && drive.Path != "" {
			machine.Medium = h.local(drive.Path)
		}
	}
	if machine.Image == "" {
		machine.Image = strings.TrimSuffix(filepath.Base(machine.Medium), ".iso")
	}
	return machine
}

// local is a file of the host as one of this machine: C:\iso\a.iso is DRIVES/C/iso/a.iso.
func (h *StateFile) local(path string) string {
	return filepath.Join(h.Drives, strings.ReplaceAll(strings.Replace(path, ":", "", 1), `\`, "/"))
}

// disk gives the identifier and the size of the disk itself; behind a checkpoint those of the disk below.
func (h *StateFile) disk(path string) (identifier string, size int64) {
	for path != "" {
		if identifier, size := realDisk(h.local(path)); identifier != "" {
			return identifier, size
		}
		var disk struct {
			Identifier, Parent string
			Size               int64
		}
		if err := store.Load(h.local(path), &disk); err != nil || disk.Parent == "" {
			return disk.Identifier, disk.Size
		}
		path = disk.Parent
	}
	return "", 0
}

// realDisk reads a virtual disk as tbx writes it, at the places that providers/support/disks/vhdx_places.h names. A disk that is only
// pretended has no identifier there.
func realDisk(path string) (identifier string, size int64) {
	file, err := os.Open(path)
	if err != nil {
		return "", 0
	}
	defer file.Close()
	start, sizeAndID := make([]byte, 8), make([]byte, 8+16)
	if _, err := file.ReadAt(start, 0); err != nil || string(start) != "vhdxfile" {
		return "", 0
	}
	if _, err := file.ReadAt(sizeAndID, 0x210008); err != nil {
		return "", 0
	}
	return fmt.Sprintf("%x", sizeAndID[8:]), int64(binary.LittleEndian.Uint64(sizeAndID))
}

func (h *StateFile) PowerOff(machine Machine) error {
	return h.edit(func(each map[string]any) {
		if each["id"] == machine.ID {
			each["state"], each["next"], each["upTicks"] = "Off", nil, 0
		}
	})
}

func (h *StateFile) Serves(machine Machine, addresses []string) error {
	return h.edit(func(each map[string]any) {
		nics, _ := each["nics"].([]any)
		if len(nics) == 0 {
			return
		}
		nic, _ := nics[0].(map[string]any)
		delete(nic, "serves")
		if each["id"] == machine.ID && len(addresses) > 0 {
			nic["serves"] = addresses
		}
	})
}

// edit changes machines under the lock that the host's cmdlets take, too, and leaves all else as it is.
func (h *StateFile) edit(change func(machine map[string]any)) error {
	lock, err := os.OpenFile(h.File+".lock", os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	text, err := os.ReadFile(h.File)
	if err != nil {
		return err
	}
	var state map[string]any
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber() // ticks have more digits than a float64
	if err := decoder.Decode(&state); err != nil {
		return err
	}
	machines, _ := state["machines"].([]any)
	for _, item := range machines {
		if machine, ok := item.(map[string]any); ok {
			change(machine)
		}
	}
	return store.Save(h.File, state)
}
