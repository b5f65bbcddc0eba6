package main

import (
	"bufio"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"time"
)

const lingerTime = 2 * time.Second

// connection is a client's socket. Its reader holds what has been received but not parsed yet.
type connection struct {
	socket       *net.TCPConn
	reader       *bufio.Reader
	writeTimeout time.Duration
}

func newConnection(socket *net.TCPConn, writeTimeout time.Duration) *connection {
	return &connection{socket, bufio.NewReader(socket), writeTimeout}
}

// readLine returns the next line without its CRLF, or tooLong if it has more than limit bytes with it.
func (c *connection) readLine(limit int, tooLong error) (string, error) {
	// ReadString would buffer a line of any length.
	var raw []byte
	for len(raw) == 0 || raw[len(raw)-1] != '\n' {
		next, err := c.reader.ReadByte()
		if err != nil {
			return "", err
		}
		if raw = append(raw, next); len(raw) > limit {
			return "", tooLong
		}
	}
	line := strings.TrimSuffix(string(raw), "\r\n")
	// A proxy might end the line at one of these bytes.
	if strings.ContainsAny(line, "\r\n\x00") {
		return "", httpError(400)
	}
	return line, nil
}

func (c *connection) readCRLF() error {
	for _, want := range []byte("\r\n") {
		got, err := c.reader.ReadByte()
		if err != nil {
			return err
		}
		if got != want {
			return httpError(400)
		}
	}
	return nil
}

func (c *connection) Write(data []byte) (int, error) {
	// The timeout starts over as long as the client keeps reading.
	for sent := 0; ; {
		c.socket.SetWriteDeadline(time.Now().Add(c.writeTimeout))
		count, err := c.socket.Write(data[sent:])
		sent += count
		if count == 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return sent, err
		}
	}
}

// setReadDeadline limits the time that all later reads may take together.
func (c *connection) setReadDeadline(timeout time.Duration) {
	c.socket.SetReadDeadline(time.Now().Add(timeout))
}

// linger stops sending, and discards input for a while. Closing a socket with unread input
// resets the connection, which can destroy a response that the client hasn't read yet.
func (c *connection) linger() {
	c.socket.CloseWrite()
	c.setReadDeadline(lingerTime)
	io.Copy(io.Discard, c.socket)
}
