// Raft's leader election (Ongaro and Ousterhout 2014, section 5.2).
package main

import (
	"math/rand"
	"sync"
	"time"

	"node/cluster"
)

var (
	node                   *cluster.Node
	mutex                  sync.Mutex
	term                   int
	votedFor, role, leader string
	votes                  map[string]bool
	timer                  *time.Timer
)

func become(newRole, newLeader string) {
	if newRole != role {
		cluster.Show("role", newRole)
	}
	role, leader = newRole, newLeader
}

func timeout() time.Duration {
	return time.Duration(200+rand.Intn(201)) * time.Millisecond
}

// isCurrent moves on to the term of the message if that is higher.
func isCurrent(msg cluster.Message) bool {
	theirs := msg.Int("term")
	if theirs > term {
		term, votedFor = theirs, ""
		become("follower", "")
	}
	return theirs == term
}

func tellPeers(kind string) {
	for _, peer := range node.Peers {
		node.Send(peer, kind, cluster.Fields{"term": term})
	}
}

func election() {
	mutex.Lock()
	defer mutex.Unlock()
	timer.Reset(timeout())
	if role != "leader" {
		term, votedFor, votes = term+1, node.ID, map[string]bool{node.ID: true}
		become("candidate", "")
		tellPeers("request_vote")
	}
}

func on(kind string, handler func(cluster.Message)) {
	node.On(kind, func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		handler(msg)
	})
}

func main() {
	node = cluster.Start()
	on("request_vote", func(msg cluster.Message) {
		granted := isCurrent(msg) && (votedFor == "" || votedFor == msg.Src)
		if granted {
			votedFor = msg.Src
			timer.Reset(timeout())
		}
		msg.Reply(cluster.Fields{"term": term, "vote_granted": granted})
	})
	on("request_vote_ok", func(msg cluster.Message) {
		if isCurrent(msg) && role == "candidate" && msg.Bool("vote_granted") {
			votes[msg.Src] = true
			if len(votes) > len(node.Nodes)/2 {
				become("leader", node.ID)
				tellPeers("append_entries")
			}
		}
	})
	on("append_entries", func(msg cluster.Message) {
		if isCurrent(msg) {
			become("follower", msg.Src)
			timer.Reset(timeout())
		}
		msg.Reply(cluster.Fields{"term": term})
	})
	on("append_entries_ok", func(msg cluster.Message) { isCurrent(msg) })
	on("status", func(msg cluster.Message) { msg.Reply(cluster.Fields{"leader": leader}) })

	become("follower", "")
	timer = time.AfterFunc(timeout(), election)
	go func() {
		for range time.Tick(125 * time.Millisecond) {
			mutex.Lock()
			if role == "leader" {
				tellPeers("append_entries")
			}
			mutex.Unlock()
		}
	}()
	node.Run()
}
