package main

import (
	"log"

	"node/cluster"
)

func main() {
	node := cluster.Start()

	// These lines show how a value survives a crash.
	starts := 0
	cluster.Load("starts", &starts)
	starts++
	cluster.Save("starts", starts)
	log.Println("This is start number", starts)

	// Put your code of "Raft 2: replication" here, and let it save its term, vote and log.

	node.Run()
}
