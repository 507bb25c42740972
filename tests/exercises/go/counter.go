// A PN-counter. Each node has two sums that only grow, so the greater of two values is newer.
package main

import (
	"sync"
	"time"

	"node/cluster"
)

type sum struct{ Added, Taken int }

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	sums := map[string]sum{}
	cluster.Load("sums", &sums)

	node.On("add", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		id, delta := node.ID, msg.Int("delta")
		sums[id] = sum{sums[id].Added + max(delta, 0), sums[id].Taken + max(-delta, 0)}
		cluster.Save("sums", sums)
		msg.Reply(nil)
	})
	node.On("read", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		value := 0
		for _, one := range sums {
			value += one.Added - one.Taken
		}
		msg.Reply(cluster.Fields{"value": value})
	})
	node.On("merge", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		var theirs map[string]sum
		msg.Read("sums", &theirs)
		for id, one := range theirs {
			sums[id] = sum{max(sums[id].Added, one.Added), max(sums[id].Taken, one.Taken)}
		}
	})
	go func() {
		for {
			time.Sleep(700 * time.Millisecond)
			mutex.Lock()
			for _, peer := range node.Peers {
				node.Send(peer, "merge", cluster.Fields{"sums": sums})
			}
			mutex.Unlock()
		}
	}()
	node.Run()
}
