package chat_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "exercises/06_system_design_problems/whatsapp_delivery/go"
	"kit/check"
)

func TestANewMessageIsNumberedAndSentToAllMembers(t *testing.T) {
	newGroup(t, 3).send(0, 0, "hi").send(0, 1, "").send(2, 2, " Café ")
}

func TestDuplicatesAreDetectedBySenderAndLocalID(t *testing.T) {
	newGroup(t, 2).send(0, 0, "ok").send(0, 0, "ok").send(1, 0, "ok").send(0, 1, "ok").send(0, 0, "ok")
	newGroup(t, 2).send(0, 2, "c").send(0, 0, "a").send(0, 2, "c").send(0, 1<<16, "z")
	newGroup(t, 12).send(1, 11, "a").send(11, 1, "b")
}

func TestAMessageIsKeptUntilAllHaveAcknowledgedIt(t *testing.T) {
	newGroup(t, 3).send(0, 0, "a").send(0, 1, "b").ack(1, 2, 0).ack(2, 2, 0).ack(0, 1, 0).resume(0, 2, 0)
}

func TestWatermarksAdvanceIndependentlyAndNeverMoveBackward(t *testing.T) {
	g := newGroup(t, 2).send(0, 0, "a").send(0, 1, "b").send(0, 2, "c")
	g.ack(1, 2, 0).ack(1, 1, 1).resume(1, 0, 0).ack(1, 3, 0)
}

func TestARestartLosesNothing(t *testing.T) {
	g := newGroup(t, 2).send(0, 0, "a").restart().ack(0, 1, 1).restart().resume(1, 0, 0).ack(1, 1, 0)
	g.restart().send(0, 0, "a").send(0, 1, "b").resume(1, 0, 0)
}

func TestALongOfflinePeriodLosesNothing(t *testing.T) {
	g := newGroup(t, 2)
	for id := range 2500 {
		g.send(0, id, "a")
	}
	g.ack(0, 2500, 2500).resume(1, 0, 0).ack(1, 2500, 0).send(0, 0, "a")
}

func TestServerMatchesTheModel(t *testing.T) {
	for rng, size := range check.Cases(250, 40) {
		g := newGroup(t, 2+rng.IntN(3))
		for range size {
			from, delivered := rng.IntN(len(g.read)), rng.IntN(len(g.log)+1)
			switch rng.IntN(6) {
			case 0:
				g.restart()
			case 1, 2:
				g.send(from, rng.IntN(4), "a")
			default:
				check.Pick(rng, g.ack, g.resume)(from, delivered, rng.IntN(delivered+1))
			}
		}
	}
}

// A user compares a phone with a model.
type user struct {
	t       *testing.T
	phone   *Phone
	seqs    []int // By local ID, or 0 while pending.
	arrived map[int]bool
	shown   []Message
	read    int
	others  Receipt
	history check.History
}

func newUser(t *testing.T) *user { return &user{t: t, phone: NewPhone(), arrived: map[int]bool{}} }

func outgoing(id int) Send     { return Send{LocalID: id, Text: []string{"ok", "ok", ""}[id%3]} }
func incoming(seq int) Message { return Message{Seq: seq, Sender: seq / 3 % 2, Text: "ok"} }

func (u *user) send() *user {
	defer u.history.ReportPanic(u.t)
	expected := outgoing(len(u.seqs))
	u.seqs = append(u.seqs, 0)
	check.Equal(u.t, u.history.Add("Send(%q)", expected.Text), u.phone.Send(expected.Text), expected)
	return u
}

func (u *user) connect() *user {
	defer u.history.ReportPanic(u.t)
	expected := []ToServer{Resume{Delivered: len(u.shown), Read: u.read}}
	for id, seq := range u.seqs {
		if seq == 0 {
			expected = append(expected, outgoing(id))
		}
	}
	checkFrames(u.t, u.history.Add("Connect()"), u.phone.Connect(), expected)
	return u
}

func (u *user) handle(frame ToPhone) *user {
	defer u.history.ReportPanic(u.t)
	what := u.history.Add("Handle(%s)", show(frame))
	ack, reply := u.phone.Handle(frame)
	message, isMessage := frame.(Message)
	check.Equal(u.t, "whether the phone replies in "+what, reply, isMessage)
	u.arrived[message.Seq] = true
	// The phone may have kept messages that arrived early.
	for seq := len(u.shown) + 1; seq == message.Seq || u.arrived[seq] && seq <= len(u.phone.Shown); seq++ {
		u.shown = append(u.shown, incoming(seq))
	}
	checkFrames(u.t, "Shown after "+what, u.phone.Shown, u.shown)
	if reply {
		check.Equal(u.t, "the Ack from "+what, ack, Ack{Delivered: len(u.shown), Read: u.read})
	}
	return u
}

func (u *user) message(seq int) *user { return u.handle(incoming(seq)) }

func (u *user) stored(id, seq int) *user {
	u.seqs[id] = seq
	return u.handle(Stored{LocalID: id, Seq: seq})
}

func (u *user) receipt(delivered, read int) *user {
	u.others = Receipt{Delivered: max(u.others.Delivered, delivered), Read: max(u.others.Read, read)}
	return u.handle(Receipt{Delivered: delivered, Read: read})
}

func (u *user) markRead() *user {
	defer u.history.ReportPanic(u.t)
	u.read = len(u.shown)
	check.Equal(u.t, u.history.Add("MarkRead()"), u.phone.MarkRead(), Ack{Delivered: u.read, Read: u.read})
	return u
}

func (u *user) status(id int) *user {
	defer u.history.ReportPanic(u.t)
	expected := StatusPending
	for _, mark := range []int{math.MaxInt, u.others.Delivered, u.others.Read} {
		if u.seqs[id] != 0 && u.seqs[id] <= mark {
			expected++
		}
	}
	check.Equal(u.t, u.history.Add("Status(%d)", id), u.phone.Status(id), expected)
	return u
}

func TestPhoneResendsOnlyUnstoredMessagesOldestFirst(t *testing.T) {
	u := newUser(t).connect().send().send().send().stored(1, 1).connect().stored(2, 2).connect()
	for range 300 {
		u.send()
	}
	u.connect()
}

func TestPhoneShowsMessagesOnceAndWithoutGaps(t *testing.T) {
	newUser(t).message(1).message(1).message(3).markRead().message(2).message(3).connect().markRead()
}

func TestPhoneShowsTheFurthestStatusReported(t *testing.T) {
	u := newUser(t).send().status(0).stored(0, 2).status(0).receipt(1, 1).status(0).receipt(3, 1).status(0)
	u.receipt(2, 2).status(0).receipt(0, 0).stored(0, 2).status(0)
	newUser(t).send().receipt(1, 1).status(0).stored(0, 1).status(0)
}

func TestPhoneMatchesTheModel(t *testing.T) {
	for rng, size := range check.Cases(250, 40) {
		u, seqs := newUser(t).send(), rng.Perm(7)
		for range size {
			switch id, n := rng.IntN(min(len(u.seqs), len(seqs))), rng.IntN(8); rng.IntN(5) {
			case 0:
				check.Pick(rng, u.send, u.connect, u.markRead)()
			case 1:
				u.stored(id, seqs[id]+1)
			case 2:
				u.receipt(n, rng.IntN(n+1))
			case 3:
				u.message(1 + n/2)
			case 4:
				u.status(id)
			}
		}
	}
}

func TestPhonesConvergeAfterTheNetworkRecovers(t *testing.T) {
	for rng, size := range check.Cases(60, 15) {
		checkConvergence(t, rng, size)
	}
}

func checkConvergence(t *testing.T, rng *rand.Rand, messages int) {
	what := fmt.Sprintf("three phones send %d messages while frames are lost, duplicated and reordered\n"+
		"and the server restarts, and then they all reconnect and read everything", messages)
	defer check.ReportPanic(t, what)
	disk, phones := &Disk{}, []*Phone{NewPhone(), NewPhone(), NewPhone()}
	server := NewServer(3, disk)
	var network []func() // Each function delivers one frame.
	var transmit func(from int, frame ToServer)
	transmit = func(from int, frame ToServer) {
		network = append(network, func() {
			for _, e := range server.Handle(from, frame) {
				network = append(network, func() {
					if ack, reply := phones[e.To].Handle(e.Frame); reply {
						transmit(e.To, ack)
					}
				})
			}
		})
	}
	var sent, shown []string
	for i := range messages {
		sent = append(sent, fmt.Sprint("m", i))
		transmit(i%3, phones[i%3].Send(sent[i]))
		for range rng.IntN(12) {
			check.Pick(rng, network...)()
		}
		server = NewServer(3, disk)
	}
	for range 2 {
		network = nil
		for member, phone := range phones {
			for _, frame := range append(phone.Connect(), phone.MarkRead()) {
				transmit(member, frame)
			}
		}
		for i := 0; i < len(network); i++ {
			if network[i](); i > 20_000 {
				check.Fail(t, what, "the traffic ends", "frames keep causing more frames")
			}
		}
	}
	for _, message := range phones[0].Shown {
		shown = append(shown, message.Text)
	}
	check.AnyOrder(t, what+"\nthe texts on the first phone", shown, sent)
	for _, phone := range phones[1:] {
		checkFrames(t, what+"\nShown, compared with the first phone", phone.Shown, phones[0].Shown)
	}
	for i, text := range sent {
		check.Equal(t, what+"\nthe status of "+text, phones[i%3].Status(i/3), StatusRead)
	}
	checkFrames(t, what+"\nDisk.Queue", disk.Queue, nil)
}

// show formats frames with the names of their types.
func show[T any](frames ...T) string {
	var shown []string
	for _, frame := range frames {
		shown = append(shown, strings.ReplaceAll(fmt.Sprintf("%#v", frame), "chat.", ""))
	}
	return cmp.Or(strings.Join(shown, ", "), "nothing")
}

func checkFrames[T comparable](t *testing.T, what string, actual, expected []T) {
	if slices.Equal(actual, expected) {
		return
	}
	if max(len(actual), len(expected)) > 6 {
		check.Equal(t, what, actual, expected) // It shows only the first difference.
	}
	check.Fail(t, what, show(expected...), show(actual...))
}

// A group compares a server with a model that never forgets a message.
type group struct {
	t               *testing.T
	server          *Server
	disk            *Disk
	log             []Message
	ids             [][2]int // The sender and local ID of each message in the log.
	delivered, read []int
	history         check.History
}

func newGroup(t *testing.T, members int) *group {
	g := &group{t: t, disk: &Disk{}, delivered: make([]int, members), read: make([]int, members)}
	g.history.Add("NewServer(%d members)", members)
	g.server = NewServer(members, g.disk)
	return g
}

func (g *group) restart() *group {
	defer g.history.ReportPanic(g.t)
	g.history.Add("a restart")
	g.server = NewServer(len(g.read), g.disk)
	return g
}

// handle checks what each member receives. The expected frames start with the messages.
func (g *group) handle(from int, frame ToServer, expected func(member int) []ToPhone) string {
	defer g.history.ReportPanic(g.t)
	what := g.history.Add("Handle(%d, %s)", from, show(frame))
	messages, others := map[int][]ToPhone{}, map[int][]ToPhone{}
	for _, e := range g.server.Handle(from, frame) {
		if e.To < 0 || e.To >= len(g.read) {
			check.Fail(g.t, "a recipient in "+what, "a member of the group", fmt.Sprint(e.To))
		}
		if _, ok := e.Frame.(Message); ok {
			messages[e.To] = append(messages[e.To], e.Frame)
		} else {
			others[e.To] = append(others[e.To], e.Frame)
		}
	}
	for member := range g.read {
		actual := append(messages[member], others[member]...)
		checkFrames(g.t, fmt.Sprintf("the frames for member %d from %s", member, what), actual, expected(member))
	}
	return what
}

func (g *group) send(from, localID int, text string) *group {
	var broadcast []ToPhone
	id := [2]int{from, localID}
	if !slices.Contains(g.ids, id) {
		message := Message{Seq: len(g.log) + 1, Sender: from, Text: text}
		g.log, g.ids, broadcast = append(g.log, message), append(g.ids, id), []ToPhone{message}
	}
	g.handle(from, Send{LocalID: localID, Text: text}, func(member int) []ToPhone {
		if member == from {
			return append(broadcast, Stored{LocalID: localID, Seq: slices.Index(g.ids, id) + 1})
		}
		return broadcast
	})
	return g
}

func (g *group) ack(from, delivered, read int) *group {
	return g.report(from, delivered, read, Ack{Delivered: delivered, Read: read})
}

func (g *group) resume(from, delivered, read int) *group {
	return g.report(from, delivered, read, Resume{Delivered: delivered, Read: read})
}

func (g *group) report(from, delivered, read int, frame ToServer) *group {
	g.delivered[from], g.read[from] = max(g.delivered[from], delivered), max(g.read[from], read)
	what := g.handle(from, frame, func(member int) (frames []ToPhone) {
		if _, ok := frame.(Resume); ok && member == from {
			for _, message := range g.log[g.delivered[from]:] {
				frames = append(frames, message)
			}
		}
		others := func(marks []int) int { return slices.Min(slices.Concat(marks[:member], marks[member+1:])) }
		return append(frames, Receipt{Delivered: others(g.delivered), Read: others(g.read)})
	})
	checkFrames(g.t, "Disk.Queue after "+what, g.disk.Queue, g.log[slices.Min(g.delivered):])
	return g
}
