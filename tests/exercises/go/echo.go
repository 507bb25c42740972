package main

import "node/cluster"

func main() {
	node := cluster.Start()
	node.On("echo", func(msg cluster.Message) {
		var echo any
		msg.Read("echo", &echo)
		msg.Reply(cluster.Fields{"echo": echo})
	})
	node.Run()
}
