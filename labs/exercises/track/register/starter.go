package main

import (
	"sync"

	"node/cluster"
)

// quorum calls all nodes and returns the replies of the first majority, or nil if there is none.
func quorum(node *cluster.Node, kind string, fields cluster.Fields) []cluster.Message {
	results := make(chan *cluster.Message, len(node.Nodes))
	for _, id := range node.Nodes {
		go func() {
			if reply, err := node.Call(id, kind, fields); err == nil {
				results <- &reply
			} else {
				results <- nil
			}
		}()
	}
	var replies []cluster.Message
	for range node.Nodes {
		if reply := <-results; reply != nil {
			replies = append(replies, *reply)
		}
		if len(replies) > len(node.Nodes)/2 {
			return replies
		}
	}
	return nil
}

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	replica := map[string]*int{} // nil before the first write

	node.On("write", func(msg cluster.Message) {
		fields := cluster.Fields{"key": msg.Text("key"), "value": msg.Int("value")}
		if quorum(node, "store", fields) == nil {
			msg.Fail(cluster.Timeout, "no majority has answered")
			return
		}
		msg.Reply(nil)
	})

	node.On("read", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		// This node may have missed a write.
		msg.Reply(cluster.Fields{"value": replica[msg.Text("key")]})
	})

	node.On("store", func(msg cluster.Message) {
		mutex.Lock()
		defer mutex.Unlock()
		// Two writes may reach the nodes in different orders.
		value := msg.Int("value")
		replica[msg.Text("key")] = &value
		cluster.Show("replica", replica)
		msg.Reply(nil)
	})

	node.Run()
}
