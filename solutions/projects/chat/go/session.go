package main

import (
	"bufio"
	"errors"
	"io"
	"net"
	"regexp"
	"strings"
	"time"
)

const (
	maxLineBytes = 10_000
	lingerTime   = 2 * time.Second
)

var validName = regexp.MustCompile(`^[A-Za-z0-9_]{1,16}$`)

// A session is a client's state.
type session struct {
	outbox *Outbox
	room   *Room
	name   string // empty for a guest
}

// serve handles a client's lines until it disconnects.
func serve(conn net.Conn, room *Room, maxOutboxBytes int) {
	defer conn.Close()
	defer linger(conn)
	s := session{outbox: NewOutbox(conn, maxOutboxBytes), room: room}
	defer s.outbox.Finish() // Deferred calls run in reverse order, so this follows leave.
	defer s.leave()

	// The reader buffers, so it doesn't matter how TCP splits the bytes.
	reader := bufio.NewReaderSize(conn, maxLineBytes)
	for {
		line, err := reader.ReadSlice('\n')
		if errors.Is(err, bufio.ErrBufferFull) {
			s.outbox.Send("! line too long\n")
			return
		}
		if err != nil {
			return // The stream has ended or broken, possibly in the middle of a line.
		}
		s.handle(string(line))
	}
}

// linger ends the stream, and discards input until the client closes or time runs out.
// Closing a socket with unread input resets the connection, which destroys the lines
// that are still on their way to the client.
func linger(conn net.Conn) {
	if tcp, ok := conn.(*net.TCPConn); ok {
		tcp.CloseWrite()
	}
	conn.SetReadDeadline(time.Now().Add(lingerTime))
	io.Copy(io.Discard, conn)
}

func (s *session) handle(line string) {
	text := strings.TrimSuffix(strings.TrimSuffix(line, "\n"), "\r")
	switch {
	case strings.HasPrefix(text, "/"):
		s.runCommand(text)
	case s.name == "":
		s.outbox.Send(line)
	default:
		s.room.Say(s.name, text)
	}
}

func (s *session) runCommand(text string) {
	command, argument, _ := strings.Cut(text, " ")
	switch command {
	case "/join":
		s.join(argument)
	case "/who":
		s.room.SendNames(s.outbox)
	default:
		s.outbox.Send("! unknown command\n")
	}
}

func (s *session) join(name string) {
	switch {
	case s.name != "":
		s.outbox.Send("! already joined\n")
	case !validName.MatchString(name):
		s.outbox.Send("! invalid name\n")
	case s.room.Join(name, s.outbox):
		s.name = name
	default:
		s.outbox.Send("! name taken\n")
	}
}

func (s *session) leave() {
	if s.name != "" {
		s.room.Leave(s.name)
	}
}
