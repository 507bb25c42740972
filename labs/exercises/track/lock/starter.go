package main

import (
	"sync"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	// Only this node knows of these locks, and they never run out.
	held := map[string]bool{}

	node.On("acquire", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		if held[msg.Text("key")] {
			msg.Fail(cluster.PreconditionFailed, "the lock is taken")
			return
		}
		held[msg.Text("key")] = true
		msg.Reply(cluster.Fields{"token": 1})
	})

	node.On("release", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		delete(held, msg.Text("key"))
		msg.Reply(nil)
	})

	node.Run()
}
