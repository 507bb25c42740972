package main

import (
	"log"

	"node/cluster"
)

func main() {
	node := cluster.Start()

	book := func(account string, amount int) error {
		// The payment may have counted already, and the balance may change after this read.
		found, err := node.Call("db", "read", cluster.Fields{"keys": []string{account}})
		if err != nil {
			return err
		}
		var values map[string]int // null is read as 0
		found.Read("values", &values)
		values[account] += amount
		_, err = node.Call("db", "write", cluster.Fields{"values": values})
		return err
	}

	node.On("payment", func(msg cluster.Message) {
		if err := book(msg.Text("account"), msg.Int("amount")); err != nil {
			log.Println(msg.Text("id"), "failed:", err)
			return // the broker will deliver it again
		}
		node.Send("broker", "ack", cluster.Fields{"receipts": []int{msg.Int("receipt")}})
	})

	node.Run()
}
