package chat

// ToServer is a Send, an Ack or a Resume. Frames are always passed as values, not as pointers.
type ToServer interface{ toServer() }

// ToPhone is a Stored, a Message or a Receipt.
type ToPhone interface{ toPhone() }

// Watermarks are the sequence numbers up to which messages have been displayed and read.
type Watermarks struct{ Delivered, Read int }

// Send submits a message.
type Send struct {
	LocalID int // Assigned by the sender's phone.
	Text    string
}

// Ack reports the phone's watermarks. Watermarks(ack) and Ack(marks) convert between the two types.
type Ack Watermarks

// Resume reports the phone's watermarks, and asks for the messages that it is missing.
type Resume Watermarks

// Stored tells the sender that its message is durable and has this sequence number.
type Stored struct{ LocalID, Seq int }

// Message delivers a message to a member.
type Message struct {
	Seq, Sender int
	Text        string
}

// Receipt tells a member how far all the other members have gotten.
type Receipt Watermarks

func (Send) toServer()   {}
func (Ack) toServer()    {}
func (Resume) toServer() {}
func (Stored) toPhone()  {}
func (Message) toPhone() {}
func (Receipt) toPhone() {}

// An Envelope addresses a frame to a member.
type Envelope struct {
	To    int
	Frame ToPhone
}

// A Status is what the check marks next to a message show.
type Status int

const (
	StatusPending Status = iota
	StatusSent
	StatusDelivered
	StatusRead
)

func (s Status) String() string {
	return [...]string{"StatusPending", "StatusSent", "StatusDelivered", "StatusRead"}[s]
}
