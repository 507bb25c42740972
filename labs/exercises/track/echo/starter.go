package main

import (
	"log"

	"node/cluster"
)

func main() {
	node := cluster.Start()

	node.On("echo", func(msg cluster.Message) {
		var echo any
		msg.Read("echo", &echo)
		log.Println(msg.Src, "sent", echo)
		// Answer here with msg.Reply(cluster.Fields{...}).
	})

	node.Run()
}
