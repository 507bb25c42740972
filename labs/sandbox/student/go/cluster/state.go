package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
)

var (
	diskMutex sync.Mutex
	disk      = readDisk()
)

// The judge starts a node with all its saved values in the environment variable DISK.
func readDisk() map[string]json.RawMessage {
	values := map[string]json.RawMessage{}
	if text := os.Getenv("DISK"); text != "" {
		if err := json.Unmarshal([]byte(text), &values); err != nil {
			panic(err)
		}
	}
	return values
}

// Save writes a value to the disk as JSON, where it is safe at once. nil deletes the value.
// Only the exported fields of a struct are saved.
func Save(name string, value any) {
	text, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Sprintf("saving %q: %v", name, err))
	}
	diskMutex.Lock()
	defer diskMutex.Unlock()
	disk[name] = text
	write("", "disk", "save", Fields{"values": Fields{name: disk[name]}}, 0, 0)
}

// Load decodes a saved value into a pointer. If there is none, it changes nothing and returns false.
func Load(name string, into any) bool {
	diskMutex.Lock()
	defer diskMutex.Unlock()
	if disk[name] == nil || string(disk[name]) == "null" {
		return false
	}
	if err := json.Unmarshal(disk[name], into); err != nil {
		panic(fmt.Sprintf("loading %q: %v", name, err))
	}
	return true
}

// Show puts a value under State in the player. The first one also stands at the node, and "role"
// with "leader", "candidate" or "follower" changes the node's shape.
func Show(name string, value any) {
	write("", "player", "show", Fields{"values": Fields{name: value}}, 0, 0)
}

// LogEntry is an entry as the player draws it.
type LogEntry struct {
	Term  int    `json:"term"`
	Label string `json:"label"`
}

// ShowLog draws the last 32 entries under Log. It takes the indexes of the first entry and of the
// last committed one.
func ShowLog(entries []LogEntry, first, committed int) {
	fields := Fields{"entries": entries, "first": first, "committed": committed}
	write("", "player", "show_log", fields, 0, 0)
}
