// The real talosctl against the lab, compared with what it printed against a real node, and against the emulator that the project
// recorded first.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

const recorded = "../recorded/talosctl-1.12.6"

// recorder is what printed them.
const recorder = "talosctl-1.12"

// recording is a line of the table in the README of the recordings.
type recording struct {
	name, exit string
	command    []string
}

// readRecordings are those of a folder's README, from a heading on, if one is named.
func readRecordings(t *testing.T, folder, heading string) []recording {
	data, err := os.ReadFile(folder + "/README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(data), heading)
	var all []recording
	for _, row := range regexp.MustCompile("(?m)^\\| `([^`]+)` \\| (\\d) \\| `talosctl ([^`]+)` \\|$").FindAllStringSubmatch(table, -1) {
		all = append(all, recording{row[1], row[2], strings.Fields(row[3])})
	}
	if len(all) < 20 {
		t.Fatalf("found only %d recordings", len(all))
	}
	return all
}

// What differs from run to run: addresses, times, identities, keys, and counters that time moves.
var moving = []struct{ pattern, replacement string }{
	{`127\.0\.\d\d\.`, "127.0.88."},
	{`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`, "TIME"},
	{`\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ \+0000 UTC m=\+[\d.]+`, "TIME"},
	{`\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b`, "UUID"},
	{`"nodeId": "[0-9a-f]{32}"`, `"nodeId": "UUID"`},
	{`\b(00|02):15:5d(:[0-9a-f]{2}){3}\b`, "MAC"},
	{`LS0tLS1[A-Za-z0-9+/=]+`, "PEM"},
	{`"version": \d+`, `"version": N`},
	{`(version: )\d+`, "${1}N"},
	{`(?m)^(.*(?:MachineStatus|Member|Disk) +\S+ +)\d+`, "${1}N"},
	{`(?:\d+m)?\d+s ago *`, "TIME "},
	{`(?m)^(127\S+ +)[0-9a-f]{16}( +)(cp-\d)( +https://)\S+( +https://)\S+`, "${1}MEMBER${2}cp${4}PEER${5}CLIENT"},
	{`(?m)^(127\S+ +)[0-9a-f]{16}( +21 MB +6.3 MB \(30.00%\) +)[0-9a-f]{16} +\d+ +\d+ +\d+ +`, "${1}MEMBER${2}LEADER RAFT "},
	{`RAFT INDEX +RAFT TERM +RAFT APPLIED INDEX +`, "RAFT "},
	{`\(\d+ bytes\)`, "(N bytes)"},
	{`"name": "Talos",\s*`, ""},        // of a version, since 1.13
	{`("owner": )"[^"]+"`, "${1}null"}, // which the recorded emulator did not tell, as the next two
	{`(?m)^( +owner:) \S+$`, "${1}"},
	{`,\s*"version": "Hyper-V[^"]+",\s*"wakeUpType": "Power Switch"`, ""},
	{`rpc error: code = Unknown desc = lstat`, "lstat"}, // as Talos' own server answers, which the recorded emulator did not
	{`hash [0-9a-f]+, revision \d+, total keys \d+, total size \d+`, "SNAPSHOT"},
}

func recordedFile(name string) string {
	path, err := filepath.Abs(filepath.Join(recorded, name))
	check(err)
	return path
}

func normal(text string) string {
	for _, change := range moving {
		text = regexp.MustCompile(change.pattern).ReplaceAllString(text, change.replacement)
	}
	// A condition that was met between two messages is told or not, by chance.
	return regexp.MustCompile(`(?m)^.*(?:unmetCond: |unavailable, retrying).*\n`).ReplaceAllString(text, "")
}

func (b *bench) recordedText(name string) (out, err string) {
	read := func(kind string) string {
		data, _ := os.ReadFile(filepath.Join(recorded, "emulator", name+"."+kind)) // no file: nothing was printed
		return normal(string(data))
	}
	return read("out"), read("err")
}

// compare runs a recorded command until its answer is the recorded one. What changes something runs once.
func (b *bench) compare(r recording, once bool) {
	b.t.Helper()
	arguments := make([]string, len(r.command))
	for i, argument := range r.command {
		arguments[i] = strings.ReplaceAll(argument, "127.0.88.", b.subnet)
	}
	out, err := b.recordedText(r.name)
	var got result
	deadline := time.Now().Add(40 * time.Second)
	for {
		got = b.run(90, recorder, arguments...)
		if fmt.Sprint(got.code) == r.exit && normal(got.out) == out && normal(got.err) == err {
			b.t.Logf("same: %s", r.name)
			return
		}
		if once || time.Now().After(deadline) {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	b.t.Errorf("%s: talosctl %s\nexit %d, recorded %s\n--- stdout\n%s\n--- recorded\n%s\n--- stderr\n%s\n--- recorded\n%s", r.name,
		strings.Join(arguments, " "), got.code, r.exit, normal(got.out), out, normal(got.err), err)
}

// Commands with an effect.
var effects = map[string]bool{"apply-insecure": true, "bootstrap": true, "apply-no-reboot": true, "apply-staged": true, "reboot-wait": true,
	"reboot-timeout": true, "reboot-nowait": true, "upgrade-nowait": true, "etcd-leave": true, "reset-nowait": true, "reset-wait": true}

func TestAnswersAreTheRecordedOnes(t *testing.T) {
	b := newBench(t, 2)
	b.recordedConfigs()
	b.add("cp-1", 11)
	for _, r := range readRecordings(t, recorded, "## emulator") {
		switch r.name {
		case "bootstrap-on-worker":
			b.join("w-1", 21)
		case "etcd-members":
			b.join("cp-2", 12)
			b.join("cp-3", 13)
			b.until(60, func(r result) bool { return strings.Count(r.out, " false") == 3 }, "talosctl", b.talos("11", "etcd", "members")...)
		case "reboot-timeout", "reboot-nowait", "upgrade-nowait", "health-ok", "reset-nowait":
			b.settled("w-1")
		}
		b.compare(r, effects[r.name])
	}
}

// recordedConfigs are those of the recordings, for this bench's addresses.
func (b *bench) recordedConfigs() {
	for _, name := range []string{"controlplane.yaml", "worker.yaml", "talosconfig"} {
		data, err := os.ReadFile(filepath.Join(recorded, "config", name))
		if err != nil {
			b.t.Fatal(err)
		}
		b.write(name, strings.ReplaceAll(string(data), "127.0.88.", b.subnet), 0o600)
	}
	b.hostConfig("controlplane.yaml", "cp-1")
}

// hostConfig writes NAME.yaml from a base.
func (b *bench) hostConfig(base, name string) {
	b.write("patch.yaml", "apiVersion: v1alpha1\nkind: HostnameConfig\nhostname: "+name+"\nauto: off\n", 0o600)
	b.must(20, "talosctl", "machineconfig", "patch", base, "-p", "@patch.yaml", "-o", name+".yaml")
}

func (b *bench) talos(last string, command ...string) []string {
	return append(command, "--talosconfig", "talosconfig", "-e", b.subnet+last, "-n", b.subnet+last)
}

// join adds a machine to the recordings' cluster.
func (b *bench) join(name string, last int) {
	base := "controlplane.yaml"
	if strings.HasPrefix(name, "w") {
		base = "worker.yaml"
	}
	b.add(name, last)
	b.hostConfig(base, name)
	address := b.subnet + fmt.Sprint(last)
	b.until(30, func(r result) bool { return r.code == 0 }, "talosctl", "apply-config", "--insecure", "-n", address, "-f", name+".yaml")
	b.until(30, func(r result) bool { return r.code == 0 }, "talosctl", b.talos(fmt.Sprint(last), "version")...)
}

func (b *bench) settled(name string) {
	b.wait(60, name+" runs and is ready", func() bool {
		node := b.lab.node(name)
		return node != nil && node.boot != nil && !node.boot.busy && node.boot.stage.String() == "running" && node.ready()
	})
}

// The lab asked what a real Talos was asked. Its answers have to be the same, but for what is listed here.
const realNode = "../recorded/talos-1.13.0"

// differences are all that there are: where the lab answers as a real node does, a line of this list fails the test.
var differences = []struct{ recording, real, lab, reason string }{
	{"maintenance-disks", "\n runtime Disk loop0 N SIZE true ", "", "Talos' own read-only image: tbx looks only at the disk with Talos on it"},
	{"maintenance-disks", "22 GB false virtio true QEMU HARDDISK", "43 GB false scsi Virtual Disk", "the lab has the disks of Hyper-V"},
	{"maintenance-systeminformation", ofQEMU, ofHyperV, "the real node ran under QEMU"},
	{"systeminformation", ofQEMU, ofHyperV, "as above"},
}

const (
	ofQEMU = `"manufacturer": "QEMU",
 "productName": "Standard PC (Q35 + ICH9, 2009)",
 "uuid": "UUID",
 "version": "pc-q35-7.2",`
	ofHyperV = `"manufacturer": "Microsoft Corporation",
 "productName": "Virtual Machine",
 "uuid": "UUID",
 "version": "Hyper-V UEFI Release v4.1",`
)

// drawn is what no two nodes have in common.
var drawn = []struct{ pattern, replacement string }{
	{`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`, "TIME"},
	{`\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b`, "UUID"},
	{`\b[0-9a-f]{16}\b`, "MEMBER"},
	{`"version": \d+`, `"version": N`},
	{`( Disk +\S+ +)\d+`, "${1}N"},
	{`[\d.]+ [kM]B\b`, "SIZE"},
	{`SIZE +\([\d.]+%\) +MEMBER +\d+ +\d+ +\d+`, "SIZE MEMBER RAFT"}, // etcd's counters
	{`(SHA|Go version): +\S+`, "$1: BUILD"},
	{` {2,}`, " "}, // a column is as wide as its longest entry
}

func comparable(text string) string {
	for _, change := range drawn {
		text = regexp.MustCompile(change.pattern).ReplaceAllString(text, change.replacement)
	}
	return text
}

// answerOfRealNode is the recorded one, with what the lab is known to say instead.
func answerOfRealNode(t *testing.T, r recording) string {
	out, _ := os.ReadFile(filepath.Join(realNode, r.name+".out")) // no file: nothing was printed
	err, _ := os.ReadFile(filepath.Join(realNode, r.name+".err"))
	answer := comparable("exit " + r.exit + "\n" + string(out) + string(err))
	for _, known := range differences {
		if known.recording != r.name {
			continue
		}
		if !strings.Contains(answer, known.real) {
			t.Errorf("%s: no real node says %q (any more): take the line out of the differences", r.name, known.real)
		}
		answer = strings.ReplaceAll(answer, known.real, known.lab)
	}
	return answer
}

func TestTheLabAnswersAsARealNodeDid(t *testing.T) {
	b := newBench(t, 2)
	b.image = "v1.13.0-amd64.vhdx"
	b.generate("https://10.77.12.2:6443", "1.34.0")
	b.add("cp-1", 11)
	here := strings.NewReplacer("…", "talosconfig", "10.77.165.", "10.77.12.", "172.28.16.217", b.subnet+"11",
		"172.28.22.169", b.subnet+"11", "172.28.17.180", b.subnet+"21")
	there := strings.NewReplacer("10.77.12.", "10.77.165.", b.subnet+"21", "172.28.17.180", "cp-1", "lab-cp-01")
	isConfigured := false
	for _, r := range readRecordings(t, realNode, "") {
		if !isConfigured && !strings.HasPrefix(r.name, "maintenance-") {
			b.beginCluster()
			isConfigured = true
		}
		var command []string
		for _, word := range r.command {
			command = append(command, here.Replace(word))
		}
		want, got := answerOfRealNode(t, r), ""
		// Some answers change until the node is ready.
		for deadline := time.Now().Add(20 * time.Second); got != want && time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
			answer := b.run(30, "talosctl", command...)
			got = comparable(there.Replace(fmt.Sprintf("exit %d\n%s%s", answer.code, answer.out, answer.err)))
		}
		if got != want {
			t.Errorf("%s: talosctl %s\n--- the lab\n%s\n--- a real node\n%s", r.name, strings.Join(command, " "), got, want)
		}
	}
}

// beginCluster configures the machine that waits, and adds a worker.
func (b *bench) beginCluster() {
	b.nodeConfig("cp-1", 11)
	b.until(30, func(r result) bool { return r.code == 0 }, "talosctl", "apply-config", "--insecure", "-n", b.subnet+"11", "-f", "cp-1.yaml")
	b.until(60, func(r result) bool { return r.code == 0 }, "talosctl", b.at("11", "10.77.12.11", "bootstrap")...)
	b.members("11", "10.77.12.11", 1)
	b.give("w-1", 21, 51)
	b.kubeconfig("11", "10.77.12.11")
	b.until(60, func(r result) bool { return strings.Count(r.out, "NotReady") == 2 }, "kubectl", "get", "nodes")
	b.must(120, "helm", "install", "cilium", b.chart("cilium"), "-n", "kube-system", "--wait", "--timeout", "100s", "--set", "envoy.enabled=false")
	b.settled("w-1")
}
