package chat

import "slices"

// Disk is the only server state that survives a restart. It is saved before any replies are sent.
type Disk struct {
	Queue   []Message // Oldest first.
	lastSeq int
	seqs    map[sendID]int // Outlives the queue's entries, so that a late retry is still recognized.
	marks   []Watermarks   // By member.
}

// A sendID is a message's idempotency key, which stays the same when the phone sends it again.
type sendID struct{ sender, localID int }

// advance never moves a watermark backward, so duplicated and reordered reports are harmless.
func (w *Watermarks) advance(report Watermarks) {
	w.Delivered = max(w.Delivered, report.Delivered)
	w.Read = max(w.Read, report.Read)
}

type Server struct {
	members int
	disk    *Disk
}

// NewServer starts the server of a group whose members are numbered from 0. On the first start, disk
// points to a zero Disk.
func NewServer(members int, disk *Disk) *Server {
	if disk.seqs == nil {
		disk.seqs = map[sendID]int{}
		disk.marks = make([]Watermarks, members)
	}
	return &Server{members: members, disk: disk}
}

// Handle returns the frames to send. Apart from the messages in rule 6, they may be in any order.
func (s *Server) Handle(from int, frame ToServer) []Envelope {
	var out []Envelope
	switch frame := frame.(type) {
	case Send:
		out = s.store(from, frame)
	case Ack:
		out = s.acknowledge(from, Watermarks(frame))
	case Resume:
		out = s.acknowledge(from, Watermarks(frame))
		for _, message := range s.disk.Queue {
			if message.Seq > s.disk.marks[from].Delivered {
				out = append(out, Envelope{To: from, Frame: message})
			}
		}
	}
	return out
}

// store numbers a message and fans it out, unless it is a duplicate.
func (s *Server) store(from int, send Send) []Envelope {
	var out []Envelope
	id := sendID{sender: from, localID: send.LocalID}
	if _, duplicate := s.disk.seqs[id]; !duplicate {
		s.disk.lastSeq++
		message := Message{Seq: s.disk.lastSeq, Sender: from, Text: send.Text}
		s.disk.seqs[id] = message.Seq
		s.disk.Queue = append(s.disk.Queue, message)

		for member := range s.members {
			out = append(out, Envelope{To: member, Frame: message})
		}
	}

	// Reply to a duplicate too, because the first Stored may have been lost.
	return append(out, Envelope{To: from, Frame: Stored{LocalID: send.LocalID, Seq: s.disk.seqs[id]}})
}

// acknowledge records a member's progress, and returns a receipt for every member.
func (s *Server) acknowledge(from int, report Watermarks) []Envelope {
	marks := s.disk.marks
	marks[from].advance(report)

	// A message can only be dropped once the slowest member has it.
	everyone := lowest(marks)
	s.disk.Queue = slices.DeleteFunc(s.disk.Queue, func(m Message) bool { return m.Seq <= everyone.Delivered })

	var out []Envelope
	for member := range s.members {
		others := slices.Concat(marks[:member], marks[member+1:])
		out = append(out, Envelope{To: member, Frame: Receipt(lowest(others))})
	}
	return out
}

func lowest(marks []Watermarks) Watermarks {
	low := marks[0]
	for _, mark := range marks[1:] {
		low.Delivered = min(low.Delivered, mark.Delivered)
		low.Read = min(low.Read, mark.Read)
	}
	return low
}

type outgoing struct {
	send Send
	seq  int // 0 until the server has stored the message.
}

// A Phone can lose its connection, but it never loses data.
type Phone struct {
	Shown       []Message  // The messages on the screen. This slice is append-only.
	sent        []outgoing // By local ID.
	own, others Watermarks
}

func NewPhone() *Phone {
	return &Phone{}
}

// Send gives the message the next local ID, starting at 0.
func (p *Phone) Send(text string) Send {
	send := Send{LocalID: len(p.sent), Text: text}
	p.sent = append(p.sent, outgoing{send: send})
	return send
}

// Connect is called on every new connection, and whenever the server has been silent for a while.
func (p *Phone) Connect() []ToServer {
	frames := []ToServer{Resume(p.own)}
	for _, message := range p.sent {
		if message.seq == 0 {
			frames = append(frames, message.send)
		}
	}
	return frames
}

// Handle replies to every Message with an Ack. For the other frames, reply is false.
func (p *Phone) Handle(frame ToPhone) (ack Ack, reply bool) {
	switch frame := frame.(type) {
	case Message:
		// Accepting only the next number removes duplicates and keeps the order. A message that arrives
		// early is sent again after the next Resume.
		if frame.Seq == p.own.Delivered+1 {
			p.Shown = append(p.Shown, frame)
			p.own.Delivered = frame.Seq
		}
		return Ack(p.own), true
	case Stored:
		p.sent[frame.LocalID].seq = frame.Seq
	case Receipt:
		p.others.advance(Watermarks(frame))
	}
	return Ack{}, false
}

// MarkRead marks all displayed messages as read.
func (p *Phone) MarkRead() Ack {
	p.own.Read = p.own.Delivered
	return Ack(p.own)
}

// Status returns the status of a message that this phone sent.
func (p *Phone) Status(localID int) Status {
	switch seq := p.sent[localID].seq; {
	case seq == 0:
		return StatusPending
	case seq <= p.others.Read:
		return StatusRead
	case seq <= p.others.Delivered:
		return StatusDelivered
	default:
		return StatusSent
	}
}
