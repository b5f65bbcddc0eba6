// # Offline message queue with acknowledgments
//
// The server stores a phone's messages until the phone acknowledges them. Acknowledgments can be delayed
// or duplicated. Implement `Outbox`.
//
// 1. `Push` stores a message and returns its sequence number: 1, 2, 3 and so on.
// 2. Sequence numbers are never reused.
// 3. `After(seen)` returns a new slice of the stored messages with a sequence number greater than `seen`,
//    oldest first.
// 4. `After` doesn't remove messages, because they could be lost in transit.
// 5. `Ack(seen)` removes the stored messages up to and including `seen`.
// 6. `Ack` has no effect on messages that are pushed later, no matter how large `seen` is.
//
// Example: `Push("a")` returns 1 and `Push("b")` returns 2, so `After(0)` returns both messages. After
// `Ack(2)`, `Push("c")` returns 3, and `After(0)` returns only that message.
//
// How it's tested: examples, a long queue and random call sequences are compared with a model.

package outbox

type Message struct {
	Seq  uint64
	Text string
}

// An Outbox is used by one goroutine. Its zero value is an empty outbox.
type Outbox struct {
	// Add your fields here.
}

func (o *Outbox) Push(text string) uint64 {
	panic("step 1: assign a sequence number and store the message")
}

func (o *Outbox) After(seen uint64) []Message {
	panic("step 2: return the messages that the phone hasn't seen")
}

func (o *Outbox) Ack(seen uint64) {
	panic("step 3: remove the acknowledged messages")
}
