// # WhatsApp: reliable message delivery and read receipts
//
// Two or more phones share a conversation. Frames between the phones and the server can be lost,
// duplicated or reordered, and the server can restart. Every phone must still display each message exactly
// once, and all phones must use the same order. Senders receive their own messages back from the server
// like any other message.
//
// Implement `Server` and `Phone`, each of which handles one call at a time. The frames are in `frames.go`.
// Each member has two watermarks, which start at 0: the sequence numbers up to which messages have been
// delivered and read. The server:
//
// 1. A new `Send` is sent to all members as a `Message` with the next sequence number, starting at 1.
// 2. The server replies to every `Send`, new or duplicate, with `Stored`.
// 3. `Ack` and `Resume` move each of the member's watermarks forward, never backward.
// 4. A message stays in `Disk.Queue` until all members have acknowledged its delivery, and is then removed
//    at once.
// 5. After an `Ack` or a `Resume`, every member is sent a `Receipt` with the lowest `Delivered` and the
//    lowest `Read` among the other members.
// 6. The server also replies to `Resume` with the messages after the member's updated `Delivered`
//    watermark, in order.
//
// The phone:
//
// 7. `Connect` returns a `Resume`, followed by a `Send` for each message whose `Stored` hasn't arrived,
//    oldest first.
// 8. A `Message` is displayed as soon as it arrives if all earlier ones have been. One that arrives too
//    early may be dropped.
// 9. A message's status is `StatusPending` until its `Stored` arrives.
// 10. After that, it is sent, delivered or read, according to the furthest progress reported by any
//     `Receipt`, including one that arrived before the `Stored`.
//
// The comments in the code specify the rest.
//
// Example: in a group of three, Ann's message gets sequence number 1. After Ben acknowledges it, its
// status is still `StatusSent`. After Cleo also acknowledges it, it is `StatusDelivered`.
//
// How it's tested: the server and the phone are first tested separately, frame by frame, and then together
// in seeded runs over an unreliable network that eventually recovers. To restart the server, the tests
// call `NewServer` again with its `Disk`.

package chat

// Disk is the only server state that survives a restart. It is saved before any replies are sent.
type Disk struct {
	Queue []Message // Oldest first.
	// What else has to be durable?
}

type Server struct {
	// Add your fields here.
}

// NewServer starts the server of a group whose members are numbered from 0. On the first start, disk
// points to a zero Disk.
func NewServer(members int, disk *Disk) *Server {
	panic("step 1: start from an empty disk, or continue from a used one")
}

// Handle returns the frames to send. Apart from the messages in rule 6, they may be in any order.
func (s *Server) Handle(from int, frame ToServer) []Envelope {
	panic("step 2: number new messages, advance watermarks and reply")
}

// A Phone can lose its connection, but it never loses data.
type Phone struct {
	Shown []Message // The messages on the screen. This slice is append-only.
	// Which messages has this phone sent, and what are its own and the others' watermarks?
}

func NewPhone() *Phone {
	panic("step 3: set up a phone that has no messages")
}

// Send gives the message the next local ID, starting at 0.
func (p *Phone) Send(text string) Send {
	panic("step 4: keep the message until the server has stored it")
}

// Connect is called on every new connection, and whenever the server has been silent for a while.
func (p *Phone) Connect() []ToServer {
	panic("step 5: resume, and resend unacknowledged messages")
}

// Handle replies to every Message with an Ack. For the other frames, reply is false.
func (p *Phone) Handle(frame ToPhone) (ack Ack, reply bool) {
	panic("step 6: display the next message, and record status updates")
}

// MarkRead marks all displayed messages as read.
func (p *Phone) MarkRead() Ack {
	panic("step 7: mark the displayed messages as read")
}

// Status returns the status of a message that this phone sent.
func (p *Phone) Status(localID int) Status {
	panic("step 8: compute the message's delivery status")
}
