package main

import (
	"log"

	"node/cluster"
)

// Put your code of "Raft 1: election" here.

// A Command is a client's request. Only exported fields are sent and saved.
type Command struct {
	Type, Key       string
	Value, From, To int
	Client          string
	Number          int
}

type Entry struct {
	Term    int     `json:"term"`
	Command Command `json:"command"` // empty in a new leader's first entry
}

var (
	entries     = []Entry{{}} // real entries begin at index 1
	commitIndex = 0
	store       = map[string]int{}
)

// Call showLog after a change, to see the log in the player.
func showLog() {
	var shown []cluster.LogEntry
	for _, entry := range entries[1:] {
		shown = append(shown, cluster.LogEntry{Term: entry.Term, Label: entry.Command.Type})
	}
	cluster.ShowLog(shown, 1, commitIndex)
}

func request(msg cluster.Message) {
	command := Command{Type: msg.Type, Key: msg.Text("key"), Client: msg.Src, Number: msg.ID}
	switch msg.Type {
	case "write":
		command.Value = msg.Int("value")
	case "cas":
		command.From, command.To = msg.Int("from"), msg.Int("to")
	}
	log.Printf("This must get into the leader's log: %+v", command)
	msg.Fail(cluster.TemporarilyUnavailable, "there is no replication yet")
}

func main() {
	node := cluster.Start()
	node.On("read", request)
	node.On("write", request)
	node.On("cas", request)
	showLog()
	node.Run()
}
