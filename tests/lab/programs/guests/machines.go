// The machines: one QEMU for each VM that is on.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"tbx/lab/host"
)

// The UEFI firmware from Debian's package ovmf. VMs of generation 2 start by UEFI too.
const (
	firmware          = "/usr/share/OVMF/OVMF_CODE_4M.fd"
	firmwareVariables = "/usr/share/OVMF/OVMF_VARS_4M.fd"
)

// freeSlot is the PCI slot for a network card that is added while the VM runs.
const freeSlot = "spare"

type machines struct {
	options     Options
	source      *host.StateFile
	network     *network
	programs    *programs
	accelerated bool
	running     map[string]*machine // by ID
}

type machine struct {
	host.Machine
	process *exec.Cmd
	ended   chan struct{}
	monitor string // a socket that takes QEMU's commands
}

// follow starts, stops and changes the VMs to match the host's state.
func (m *machines) follow(wanted []host.Machine) {
	there := map[string]bool{}
	for _, next := range wanted {
		there[next.ID] = next.Power == "running"
		now := m.running[next.ID]
		if now != nil && (next.Power != "running" || next.BootID != now.BootID) {
			m.stop(now)
			now = nil
		}
		if next.Power != "running" {
			continue
		}
		if now == nil {
			if err := m.start(next); err != nil {
				log.Printf("%s does not start: %v", next.Name, err)
			}
			continue
		}
		if next.ShutdownAsked != now.ShutdownAsked {
			now.say("system_powerdown", map[string]any{})
		}
		if err := m.followCards(now, next); err != nil {
			log.Printf("%s: %v", next.Name, err)
		}
		if next.Medium != now.Medium {
			now.say("eject", map[string]any{"id": "dvd", "force": true})
		}
		now.Machine = next
	}
	for id, now := range m.running {
		if !there[id] {
			m.stop(now)
		}
	}
}

// followCards adds network cards to a VM that runs, and connects them to other switches.
func (m *machines) followCards(now *machine, next host.Machine) error {
	for slot, card := range next.Cards {
		if card == now.Cards[slot] {
			continue
		}
		id := cardOf(card.MAC)
		if now.Cards[slot].MAC == "" {
			if err := m.makeCard(next, card); err != nil {
				return err
			}
			now.say("netdev_add", map[string]any{"type": "tap", "id": "net-" + id, "ifname": id, "script": "no", "downscript": "no"})
			now.say("device_add", map[string]any{"driver": "virtio-net-pci", "id": id, "netdev": "net-" + id, "romfile": "", "mac": card.MAC,
				"bus": freeSlot})
			continue
		}
		// Like Hyper-V, keep the link down until Linux has noticed.
		now.say("set_link", map[string]any{"name": id, "up": false})
		m.programs.cutEtcd(now.ID)
		if err := m.network.connect(id, card.Switch); err != nil {
			return err
		}
		if card.Switch != "" {
			time.Sleep(2 * time.Second)
			now.say("set_link", map[string]any{"name": id, "up": true})
		}
	}
	return nil
}

// notice tells the host which VMs switched themselves off.
func (m *machines) notice() {
	for _, now := range m.running {
		select {
		case <-now.ended:
			m.forget(now)
			log.Printf("%s is off", now.Name)
			if err := m.source.PowerOff(now.Machine); err != nil {
				log.Print(err)
			}
		default:
		}
	}
}

func (m *machines) start(next host.Machine) error {
	file := func(ending string) string { return filepath.Join(m.options.State, next.Name+ending) }
	variables := file(".firmware")
	if !exists(variables) {
		empty, err := os.ReadFile(firmwareVariables)
		if err == nil {
			err = os.WriteFile(variables, empty, 0o600)
		}
		if err != nil {
			return err
		}
	}
	arguments := []string{
		"-name", next.Name, "-uuid", next.UUID, "-machine", "q35", "-smp", fmt.Sprint(next.Processors), "-m", fmt.Sprint(next.Memory >> 20),
		"-drive", "if=pflash,format=raw,readonly=on,file=" + firmware, "-drive", "if=pflash,format=raw,file=" + variables,
		"-device", "virtio-scsi-pci", "-drive", "id=disk,if=none,cache=unsafe,format=vhdx,file=" + next.DiskFile, "-device", "scsi-hd,drive=disk",
		"-device", "virtio-rng-pci", "-display", "none", "-chardev", "file,id=console,append=on,path=" + file(".console"), "-serial", "chardev:console",
		"-qmp", "unix:" + file(".monitor") + ",server,nowait",
	}
	for _, card := range next.Cards {
		if card.MAC == "" {
			arguments = append(arguments, "-device", "pcie-root-port,chassis=1,id="+freeSlot)
			break
		}
		if err := m.makeCard(next, card); err != nil {
			return err
		}
		id := cardOf(card.MAC)
		arguments = append(arguments, "-netdev", "tap,id=net-"+id+",script=no,downscript=no,ifname="+id,
			"-device", "virtio-net-pci,id="+id+",netdev=net-"+id+",romfile=,mac="+card.MAC)
	}
	arguments = append(arguments, processor(m.accelerated)...)
	if next.Medium != "" {
		arguments = append(arguments, "-drive", "id=medium,if=none,media=cdrom,readonly=on,file="+next.Medium, "-device", "scsi-cd,id=dvd,drive=medium")
	}
	out, err := os.OpenFile(file(".qemu"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer out.Close()
	process := exec.Command("qemu-system-x86_64", arguments...)
	process.Stdout, process.Stderr = out, out
	process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := process.Start(); err != nil {
		return err
	}
	now := &machine{next, process, make(chan struct{}), file(".monitor")}
	go func() { _ = process.Wait(); close(now.ended) }()
	m.running[next.ID] = now
	log.Printf("%s is on", next.Name)
	return nil
}

// makeCard makes the host's end of a network card, on the bridge of its switch.
func (m *machines) makeCard(of host.Machine, card host.Card) error {
	m.programs.know(card.MAC, of.ID)
	if err := ip("tuntap add " + cardOf(card.MAC) + " mode tap"); err != nil {
		return err
	}
	return m.network.connect(cardOf(card.MAC), card.Switch)
}

func processor(accelerated bool) []string {
	if accelerated {
		return []string{"-accel", "kvm", "-cpu", "host"}
	}
	return []string{"-accel", "tcg,thread=multi", "-cpu", "Westmere,+rdrand"}
}

func (m *machines) stop(now *machine) {
	_ = now.process.Process.Kill()
	<-now.ended
	m.forget(now)
	log.Printf("%s was switched off", now.Name)
}

func (m *machines) forget(now *machine) {
	m.programs.stop(now.ID)
	delete(m.running, now.ID)
	for _, card := range now.Cards {
		if card.MAC == "" {
			continue
		}
		if err := ip("link delete " + cardOf(card.MAC)); err != nil {
			log.Print(err)
		}
	}
}

// cardOf names the host's end of a machine's network card.
func cardOf(mac string) string { return "c" + strings.ReplaceAll(mac, ":", "") }

func (m *machines) stopAll() {
	for _, now := range m.running {
		m.stop(now)
	}
}

// say gives QEMU a command of its protocol QMP, and waits until it is done.
func (m *machine) say(command string, arguments map[string]any) {
	err := func() error {
		connection, err := net.DialTimeout("unix", m.monitor, time.Second)
		if err != nil {
			return err
		}
		defer connection.Close()
		_ = connection.SetDeadline(time.Now().Add(10 * time.Second))
		answers := json.NewDecoder(connection)
		var answer struct{ QMP, Return, Error, Event json.RawMessage }
		for _, line := range []map[string]any{nil, {"execute": "qmp_capabilities"}, {"execute": command, "arguments": arguments}} {
			if line != nil {
				if err := json.NewEncoder(connection).Encode(line); err != nil {
					return err
				}
			}
			for answer.QMP, answer.Return = nil, nil; answer.QMP == nil && answer.Return == nil; { // events come between
				if err := answers.Decode(&answer); err != nil || answer.Error != nil {
					return fmt.Errorf("%s %w", answer.Error, err)
				}
			}
		}
		return nil
	}()
	log.Printf("%s: %s %v: %v", m.Name, command, arguments, err)
}

// worksWithKVM starts a kernel to test KVM. Some machines have /dev/kvm but can't run an ordinary kernel with it.
func worksWithKVM(ctx context.Context, kernel string) bool {
	if kernel == "" || !exists("/dev/kvm") {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	out, _ := exec.CommandContext(ctx, "qemu-system-x86_64", "-machine", "q35", "-accel", "kvm", "-cpu", "host", "-m", "512", "-nic", "none",
		"-display", "none", "-no-reboot", "-serial", "stdio", "-kernel", kernel, "-append", "console=ttyS0 panic=-1").Output()
	return strings.Contains(string(out), "Linux version")
}
