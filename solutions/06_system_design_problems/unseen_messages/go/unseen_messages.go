package outbox

import "slices"

type Message struct {
	Seq  uint64
	Text string
}

// An Outbox is used by one goroutine. Its zero value is an empty outbox.
type Outbox struct {
	lastSeq  uint64
	messages []Message
}

func (o *Outbox) Push(text string) uint64 {
	o.lastSeq++
	o.messages = append(o.messages, Message{o.lastSeq, text})
	return o.lastSeq
}

func (o *Outbox) After(seen uint64) []Message {
	return slices.Clone(unseen(o.messages, seen))
}

func (o *Outbox) Ack(seen uint64) {
	o.messages = unseen(o.messages, seen)
}

func unseen(messages []Message, seen uint64) []Message {
	for len(messages) > 0 && messages[0].Seq <= seen {
		messages = messages[1:]
	}
	return messages
}
