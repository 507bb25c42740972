package main

import (
	"sync"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	known := map[int]bool{}

	node.On("broadcast", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		known[msg.Int("message")] = true
		cluster.Show("known", len(known))
		// The nodes in node.Peers do not know it yet.
		msg.Reply(nil)
	})

	node.On("read", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		var numbers []int
		for number := range known {
			numbers = append(numbers, number)
		}
		msg.Reply(cluster.Fields{"messages": numbers})
	})

	node.Run()
}
