package main

import "node/cluster"

// Only exported fields are sent and saved.
type Snapshot struct {
	Index, Term int
	Store       map[string]int
	Clients     map[string]int
}

// Before the first snapshot, an empty one stands for the entries up to index 0.
var snapshot = Snapshot{Store: map[string]int{}, Clients: map[string]int{}}

func main() {
	node := cluster.Start()
	cluster.Load("snapshot", &snapshot)

	// Put your code of "Raft 3: persistence" here.

	node.On("install_snapshot", func(msg cluster.Message) {
		// The leader has deleted entries that this node needs.
	})

	node.Run()
}
