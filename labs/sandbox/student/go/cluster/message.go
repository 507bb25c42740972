package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
)

// Fields are the contents of a message: any values that encoding/json can write.
type Fields map[string]any

// Message is what has arrived. Reading a field that is missing or has another type panics.
type Message struct {
	Src  string
	Type string
	ID   int // the sender's number for a request, or 0
	Body map[string]json.RawMessage

	dest      string
	inReplyTo int
}

// Has reports whether the message has this field.
func (msg Message) Has(name string) bool {
	return msg.Body[name] != nil
}

// Read decodes a field into a pointer, as json.Unmarshal does.
func (msg Message) Read(name string, into any) {
	if !msg.Has(name) {
		panic(fmt.Sprintf("the message %s has no field %q", msg.Type, name))
	}
	if err := json.Unmarshal(msg.Body[name], into); err != nil {
		panic(fmt.Sprintf("the field %q of the message %s: %v", name, msg.Type, err))
	}
}

// Int reads a whole number. It reads null as 0.
func (msg Message) Int(name string) (value int) {
	msg.Read(name, &value)
	return value
}

// Text reads a string. It reads null as "".
func (msg Message) Text(name string) (value string) {
	msg.Read(name, &value)
	return value
}

// Bool reads true or false.
func (msg Message) Bool(name string) (value bool) {
	msg.Read(name, &value)
	return value
}

// Reply answers with the type of the message plus "_ok".
func (msg Message) Reply(fields Fields) {
	write(msg.dest, msg.Src, msg.Type+"_ok", fields, 0, msg.ID)
}

// Fail answers with an error.
func (msg Message) Fail(code int, text string) {
	write(msg.dest, msg.Src, "error", Fields{"code": code, "text": text}, 0, msg.ID)
}

// The codes of errors. After Timeout and Crash the request may still take effect. All others are
// definite: they guarantee that it had no effect and never will.
const (
	Timeout                = 0
	NodeNotFound           = 1
	NotSupported           = 10
	TemporarilyUnavailable = 11
	MalformedRequest       = 12
	Crash                  = 13
	Abort                  = 14
	KeyDoesNotExist        = 20
	KeyAlreadyExists       = 21
	PreconditionFailed     = 22
	TxnConflict            = 30
)

// Error is the reason why a call failed.
type Error struct {
	Code int
	Text string
}

func (err *Error) Error() string {
	return fmt.Sprintf("%s (code %d)", err.Text, err.Code)
}

// Code returns the code of a failed call, and Crash for any other error.
func Code(err error) int {
	var failure *Error
	if errors.As(err, &failure) {
		return failure.Code
	}
	return Crash
}

// write sends one message in one write, so that the lines of two goroutines cannot mix. Its header
// comes after the fields and overrides them, so that a whole body can be passed on. An id of 0 is none.
func write(src, dest, kind string, fields Fields, id, inReplyTo int) {
	body := []byte("{")
	if len(fields) > 0 {
		var err error
		if body, err = json.Marshal(fields); err != nil {
			panic(fmt.Sprintf("sending %s: %v", kind, err))
		}
		body[len(body)-1] = ','
	}
	const line = `{"src":%q,"dest":%q,"body":%s"type":%q,"msg_id":%d,"in_reply_to":%d}}` + "\n"
	fmt.Printf(line, src, dest, body, kind, id, inReplyTo)
}
