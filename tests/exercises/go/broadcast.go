// A node sends its numbers to each peer, in batches, until that peer acknowledges them.
package main

import (
	"maps"
	"sync"
	"time"

	"node/cluster"
)

type set map[int]bool

// list is nil for an empty set, which is sent as null.
func (numbers set) list() (listed []int) {
	for number := range numbers {
		listed = append(listed, number)
	}
	return listed
}

func numbersOf(msg cluster.Message) (numbers []int) {
	msg.Read("numbers", &numbers)
	return numbers
}

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	known, owed := set{}, map[string]set{}
	cluster.Load("known", &known)
	// A node that starts again does not know what was acknowledged.
	for _, peer := range node.Peers {
		owed[peer] = maps.Clone(known)
	}

	learn := func(numbers ...int) {
		for _, number := range numbers {
			known[number] = true
		}
		cluster.Save("known", known)
		cluster.Show("known", len(known))
	}
	on := func(kind string, handler func(cluster.Message)) {
		node.On(kind, func(msg cluster.Message) {
			mutex.Lock()
			defer mutex.Unlock()
			handler(msg)
		})
	}

	on("broadcast", func(msg cluster.Message) {
		learn(msg.Int("message"))
		for _, numbers := range owed {
			numbers[msg.Int("message")] = true
		}
		msg.Reply(nil)
	})
	on("read", func(msg cluster.Message) {
		msg.Reply(cluster.Fields{"messages": known.list()})
	})
	on("gossip", func(msg cluster.Message) {
		learn(numbersOf(msg)...)
		msg.Reply(cluster.Fields{"numbers": numbersOf(msg)})
	})
	on("gossip_ok", func(msg cluster.Message) {
		for _, number := range numbersOf(msg) {
			delete(owed[msg.Src], number)
		}
	})
	go func() {
		for range time.Tick(400 * time.Millisecond) {
			mutex.Lock()
			for peer, numbers := range owed {
				if len(numbers) > 0 {
					node.Send(peer, "gossip", cluster.Fields{"numbers": numbers.list()})
				}
			}
			mutex.Unlock()
		}
	}()
	node.Run()
}
