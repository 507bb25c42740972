// An id names the node, its life, and a count within that life.
package main

import (
	"fmt"
	"sync/atomic"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	life := int64(0)
	cluster.Load("life", &life)
	life++
	cluster.Save("life", life)
	var count atomic.Int64

	node.On("generate", func(msg cluster.Message) {
		msg.Reply(cluster.Fields{"id": fmt.Sprint(node.ID, "-", life, "-", count.Add(1))})
	})
	node.Run()
}
