package main

import (
	"sync"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	value := 0

	node.On("add", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		value += msg.Int("delta")
		cluster.Show("value", value)
		// The nodes in node.Peers do not know of it yet.
		msg.Reply(nil)
	})

	node.On("read", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		msg.Reply(cluster.Fields{"value": value})
	})

	node.Run()
}
