// Package cluster connects a node to the judge: messages, the disk and the player.
//
// The messages are Maelstrom's, one line of JSON each on standard input and output. If you prefer
// another Maelstrom library, you can still use Save, Load and Show beside it.
package cluster

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

// Node is this program's place in the cluster. All goroutines may use it.
type Node struct {
	ID    string   // such as "n1"
	Nodes []string // all nodes, in the same order on each
	Peers []string // the others

	input    *json.Decoder
	mutex    sync.Mutex
	handlers map[string]func(Message)
	calls    map[int]chan Message
	lastID   int
}

// Start waits until the node has been told its name.
func Start() *Node {
	log.SetFlags(0) // the player shows the moment of each line
	node := &Node{
		input:    json.NewDecoder(os.Stdin),
		handlers: map[string]func(Message){"topology": func(msg Message) { msg.Reply(nil) }},
		calls:    map[int]chan Message{},
	}
	first := node.receive()
	node.ID = first.Text("node_id")
	first.Read("node_ids", &node.Nodes)
	for _, id := range node.Nodes {
		if id != node.ID {
			node.Peers = append(node.Peers, id)
		}
	}
	first.Reply(nil)
	return node
}

// On calls the handler with each message of this type, in a goroutine of its own.
func (node *Node) On(kind string, handler func(Message)) {
	node.mutex.Lock()
	defer node.mutex.Unlock()
	node.handlers[kind] = handler
}

// Run delivers messages to the handlers and replies to the calls. It never returns.
func (node *Node) Run() {
	for {
		msg := node.receive()
		node.mutex.Lock()
		call, handler := node.calls[msg.inReplyTo], node.handlers[msg.Type]
		delete(node.calls, msg.inReplyTo)
		node.mutex.Unlock()
		switch {
		case call != nil:
			call <- msg
		case msg.inReplyTo != 0: // its call has timed out, or this is a duplicate
		case handler != nil:
			go handler(msg)
		default:
			refuse(msg)
		}
	}
}

// Send sends a message and does not wait. A reply goes to the handler of kind + "_ok".
func (node *Node) Send(dest, kind string, fields Fields) {
	write(node.ID, dest, kind, fields, 0, 0)
}

// Call sends a request once and waits up to 500 ms for the reply. The error is an *Error.
func (node *Node) Call(dest, kind string, fields Fields) (Message, error) {
	return node.CallWithin(500*time.Millisecond, dest, kind, fields)
}

// CallWithin is Call with another timeout.
func (node *Node) CallWithin(timeout time.Duration, dest, kind string, fields Fields) (Message, error) {
	replies := make(chan Message, 1)
	node.mutex.Lock()
	node.lastID++
	id := node.lastID
	node.calls[id] = replies
	node.mutex.Unlock()

	write(node.ID, dest, kind, fields, id, 0)
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	select {
	case reply := <-replies:
		if reply.Type == "error" {
			return reply, &Error{reply.Int("code"), reply.Text("text")}
		}
		return reply, nil
	case <-timer.C:
		node.mutex.Lock()
		defer node.mutex.Unlock()
		delete(node.calls, id)
		return Message{}, &Error{Timeout, fmt.Sprintf("%s did not answer %s in time", dest, kind)}
	}
}

func (node *Node) receive() Message {
	var line struct {
		Src, Dest string
		Body      map[string]json.RawMessage
	}
	if err := node.input.Decode(&line); err != nil {
		log.Fatal("reading the next message: ", err)
	}
	msg := Message{Src: line.Src, Body: line.Body, dest: line.Dest}
	msg.Type = msg.Text("type")
	if msg.Has("msg_id") {
		msg.ID = msg.Int("msg_id")
	}
	if msg.Has("in_reply_to") {
		msg.inReplyTo = msg.Int("in_reply_to")
	}
	return msg
}

func refuse(msg Message) {
	text := fmt.Sprintf("No function handles the message %q.", msg.Type)
	write("", "player", "hint", Fields{"text": text}, 0, 0)
	if msg.ID != 0 {
		msg.Fail(NotSupported, text)
	} else {
		log.Print(text)
	}
}
