// What lies on a disk: the installed Talos, its config, and etcd's data. It survives its machine and the lab.
package store

import (
	"path/filepath"
	"strings"
)

// Disk is kept as one file, 0600: a machine config holds keys.
type Disk struct {
	ID       string   `json:"id"`
	Talos    string   `json:"talos"`  // installed version, such as v1.12.4; empty on a blank disk
	Config   string   `json:"config"` // the persisted machine config; empty after a reset of STATE
	Staged   string   `json:"staged"` // version of an upgrade that waits for the next boot
	Etcd     string   `json:"etcd"`   // the etcd whose data it holds, empty when there is none
	MemberID uint64   `json:"member_id"`
	Images   []string `json:"images"` // the pulled images, recorded while the lab is offline

	path string
}

// OpenDisk finds a disk by its ID in the state folder; one that was never seen is blank.
func OpenDisk(state, id string) (*Disk, error) {
	name := strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || r == ':' {
			return '_'
		}
		return r
	}, id)
	disk := &Disk{ID: id, path: filepath.Join(state, "disks", name+".json")}
	return disk, Load(disk.path, disk)
}

// Save writes the disk as it is now.
func (d *Disk) Save() error { return Save(d.path, d) }

// Wipe clears the partitions that a reset names by label, or the whole disk if it names none.
func (d *Disk) Wipe(labels []string) {
	if len(labels) == 0 {
		*d = Disk{ID: d.ID, path: d.path}
		return
	}
	for _, label := range labels {
		switch label {
		case "STATE":
			d.Config = ""
		case "EPHEMERAL":
			d.Etcd, d.MemberID, d.Images = "", 0, nil
		}
	}
}
