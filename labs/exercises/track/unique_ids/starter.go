package main

import (
	"sync"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	count := 0

	node.On("generate", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		count++
		cluster.Show("count", count)
		// This is unique on one node that never crashes.
		msg.Reply(cluster.Fields{"id": count})
	})

	node.Run()
}
