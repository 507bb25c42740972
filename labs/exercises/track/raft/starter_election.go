package main

import (
	"log"
	"math/rand"
	"sync"
	"time"

	"node/cluster"
)

var (
	node   *cluster.Node
	mutex  sync.Mutex // guards all that follows
	term   = 0
	role   = "follower"
	leader = "" // none is known
	timer  *time.Timer
)

// Call show after a change, to see roles and terms in the player.
func show() {
	cluster.Show("term", term)
	cluster.Show("role", role)
	cluster.Show("leader", leader)
}

// on runs a handler with the mutex locked.
func on(kind string, handler func(cluster.Message)) {
	node.On(kind, func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		handler(msg)
	})
}

func electionTimeout() {
	mutex.Lock()
	defer mutex.Unlock()
	log.Println("I have heard no leader.")
	// Stand for election, and set the timer again with timer.Reset.
}

func main() {
	node = cluster.Start()

	on("request_vote", func(msg cluster.Message) {
		// This node never gives its vote.
		msg.Reply(cluster.Fields{"term": term, "vote_granted": false})
	})

	on("request_vote_ok", func(msg cluster.Message) {
		// Count the vote. With a majority, begin to send heartbeats.
	})

	on("append_entries", func(msg cluster.Message) {
		// Follow the sender, unless its term is over.
		msg.Reply(cluster.Fields{"term": term})
	})

	on("append_entries_ok", func(msg cluster.Message) {
		// Here a leader may learn that its term is over.
	})

	on("status", func(msg cluster.Message) {
		msg.Reply(cluster.Fields{"leader": leader})
	})

	show()
	timer = time.AfterFunc(time.Duration(300+rand.Intn(301))*time.Millisecond, electionTimeout)
	node.Run()
}
