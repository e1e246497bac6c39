// What the lab reads of a stand-in host, and what it writes there.
package host

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// hostFolder holds a host with one machine, whose disk has a checkpoint and whose next step is due at `ticks`.
func hostFolder(t *testing.T, due int64) *StateFile {
	folder := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		path := filepath.Join(folder, name)
		check(t, os.MkdirAll(filepath.Dir(path), 0o700))
		check(t, os.WriteFile(path, []byte(text), 0o600))
	}
	write("drives/C/vm/a.avhdx", `{"identifier": "later", "parent": "C:\\vm\\a.vhdx"}`)
	write("drives/C/vm/a.vhdx", `{"identifier": "first", "parent": "", "size": 21474836480}`)
	write("host.json", fmt.Sprintf(`{
		"switches": [{"hostIp": "127.16.0.1", "prefix": 20, "ifIndex": 39}, {"id": "9abc", "hostIp": "10.77.5.1", "prefix": 24}],
		"leases": [{"machine": "1234", "ip": "127.16.0.7"}],
		"machines": [{"id": "1234", "name": "a", "biosGuid": "5678", "state": "Starting", "upTicks": 0, "cpus": 2, "memory": 4294967296,
			"next": {"state": "Running", "ticks": %d}, "nics": [{"mac": "00155DAABB01"}, {"mac": "00155DAABB02", "switchId": "9abc"}],
			"drives": [{"kind": "disk", "path": "C:\\vm\\a.avhdx"}, {"kind": "dvd", "path": "C:\\iso\\v1.12.4-amd64.iso"}]}]}`, due))
	return &StateFile{File: filepath.Join(folder, "host.json"), Drives: filepath.Join(folder, "drives")}
}

func TestAMachineOfAHostIsOneOfTheLabWhenItRuns(t *testing.T) {
	before := ticks(time.Now())
	host := hostFolder(t, before)
	world, err := host.Next(context.Background())
	if err != nil || world == nil || len(world.Machines) != 1 {
		t.Fatalf("%v %v", world, err)
	}
	medium := filepath.Join(host.Drives, "C", "iso", "v1.12.4-amd64.iso")
	second := Card{MAC: "00:15:5d:aa:bb:02", Switch: "9abc"}
	want := Machine{Name: "a", ID: "1234", UUID: "5678", MAC: "00:15:5d:aa:bb:01", Power: "running", BootID: fmt.Sprint(before),
		Address: "127.16.0.7", Disk: "first", Image: "v1.12.4-amd64", Medium: medium,
		VM: VM{Processors: 2, Memory: 4 << 30, DiskSize: 20 << 30, DiskFile: filepath.Join(host.Drives, "C", "vm", "a.avhdx"),
			Cards: [2]Card{{MAC: "00:15:5d:aa:bb:01"}, second}, OwnCard: second}}
	if world.Machines[0] != want {
		t.Errorf("got %+v\nwant %+v", world.Machines[0], want)
	}
	if own := (Switch{"9abc", "10.77.5.1/24"}); len(world.Own) != 1 || world.Own[0] != own {
		t.Errorf("switches beside the first: %v, not %v", world.Own, own)
	}
	if again, err := host.Next(context.Background()); again != nil || err != nil {
		t.Errorf("nothing changed, and it says %v %v", again, err)
	}
}

func TestAMachineThatStartsIsOffUntilItIsDue(t *testing.T) {
	host := hostFolder(t, ticks(time.Now().Add(time.Hour)))
	for range 2 { // the file stays as it is meanwhile
		if world, err := host.Next(context.Background()); err != nil || world == nil || world.Machines[0].Power != "off" {
			t.Errorf("%v %v", world, err)
		}
	}
}

func TestAMachineThatSwitchesItselfOffChangesNothingElseOnTheHost(t *testing.T) {
	host := hostFolder(t, 639332258797651623)
	check(t, host.PowerOff(Machine{ID: "1234"}))
	world, err := host.Next(context.Background())
	if err != nil || world.Machines[0].Power != "off" {
		t.Errorf("%v %v", world, err)
	}
	text, err := os.ReadFile(host.File)
	check(t, err)
	for _, part := range []string{`"ifIndex": 39`, `"mac": "00155DAABB01"`, `"state": "Off"`, `"next": null`} {
		if !strings.Contains(string(text), part) {
			t.Errorf("no %s in %s", part, text)
		}
	}
}
