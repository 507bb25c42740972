package main

import (
	"sync"

	"node/cluster"
)

func main() {
	node := cluster.Start()
	var mutex sync.Mutex
	cache := map[string]*int{} // nothing in it ever expires; nil is a key that was never written

	node.On("get", func(msg cluster.Message) {
		key := msg.Text("key")
		mutex.Lock()
		value, found := cache[key]
		mutex.Unlock()
		if !found {
			// Other requests arrive while this one waits.
			reply, err := node.Call("db", "load", cluster.Fields{"key": key})
			if err != nil {
				msg.Fail(cluster.Code(err), err.Error())
				return
			}
			reply.Read("value", &value)
			mutex.Lock()
			cache[key] = value
			cluster.Show("cache", cache)
			mutex.Unlock()
		}
		msg.Reply(cluster.Fields{"value": value})
	})

	node.On("put", func(msg cluster.Message) {
		fields := cluster.Fields{"key": msg.Text("key"), "value": msg.Int("value")}
		if _, err := node.Call("db", "put", fields); err != nil {
			msg.Fail(cluster.Code(err), err.Error())
			return
		}
		msg.Reply(nil)
	})

	node.Run()
}
