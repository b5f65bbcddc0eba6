package echo_test

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "exercises/03_computer_networks/echo_server/go"
	"kit/check"
)

func TestEchoesEachMessageRightAway(t *testing.T) {
	serve(t, net.ErrClosed, says("hel", "lo"))
}

func TestEchoesAnyBytes(t *testing.T) {
	serve(t, net.ErrClosed, says("\x00\xff\r\n\x00", "\xc3", "\xa9", strings.Repeat("0123456789", 30_000)))
}

func TestServesOneClientAfterAnother(t *testing.T) {
	serve(t, net.ErrClosed, says("Ann"), says(), says("Bob"))
}

func TestSurvivesABrokenConnection(t *testing.T) {
	serve(t, net.ErrClosed, func(t *testing.T, c *connection) {
		c.readErr = errors.New("connection reset by peer")
		c.client.Close()
		c.expectClosed(t, "a read has failed")
	}, func(t *testing.T, c *connection) {
		c.writeErr = errors.New("broken pipe")
		c.send("hello")
		c.expectClosed(t, "a write has failed")
	}, says("Bob"))
}

func TestReturnsTheErrorFromAccept(t *testing.T) {
	for _, err := range []error{net.ErrClosed, errors.New("too many open files")} {
		check.ErrorIs(t, "Serve's result after Accept has failed", serve(t, err), err)
	}
}

func TestMain(m *testing.M) {
	serve := flag.Bool("serve", false, "run the server instead of the tests")
	if flag.Parse(); *serve {
		socket, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println("In another terminal, type some lines into: nc 127.0.0.1", socket.Addr().(*net.TCPAddr).Port)
		log.Fatal(Serve(socket))
	}
	m.Run()
}

// A connection reads from a pipe, and collects what the server writes.
type connection struct {
	net.Conn
	client            net.Conn
	echoed            []byte
	readErr, writeErr error
	failedReads       int
	closed            bool
}

func (c *connection) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if err != nil {
		if c.failedReads++; c.failedReads > 100 {
			panic("the server keeps reading from a connection after Read has returned an error (rule 2)")
		}
	}
	return n, cmp.Or(c.readErr, err)
}

func (c *connection) Write(p []byte) (int, error) {
	if c.closed || c.writeErr != nil {
		return 0, cmp.Or(c.writeErr, net.ErrClosed)
	}
	c.echoed = append(c.echoed, p...)
	return len(p), nil
}

func (c *connection) Close() error { c.closed = true; return c.Conn.Close() }

// send returns what the server has written by the time it blocks again.
func (c *connection) send(message string) string {
	c.echoed = nil
	go io.WriteString(c.client, message)
	synctest.Wait()
	return string(c.echoed)
}

func (c *connection) expectEcho(t *testing.T, messages ...string) {
	var history check.History
	for _, message := range messages {
		check.Equal(t, "the echo of "+history.Add("%s", check.Show(message)), c.send(message), message)
	}
}

func (c *connection) expectClosed(t *testing.T, event string) {
	if synctest.Wait(); !c.closed {
		check.Fail(t, "the connection after "+event+" (rule 2)", "closed", "still open")
	}
}

type listener struct {
	waiting  chan net.Conn
	err      error
	failures int
}

func (l *listener) Addr() net.Addr { return &net.TCPAddr{} }
func (l *listener) Close() error   { return nil }

func (l *listener) Accept() (net.Conn, error) {
	if conn, ok := <-l.waiting; ok {
		return conn, nil
	}
	if l.failures++; l.failures > 1 {
		panic("the server calls Accept again after it has failed (rule 3)")
	}
	return nil, l.err
}

// serve connects the clients in turn, makes Accept fail with acceptErr, and returns Serve's result.
func serve(t *testing.T, acceptErr error, clients ...func(*testing.T, *connection)) (result error) {
	synctest.Test(t, func(t *testing.T) {
		l := &listener{waiting: make(chan net.Conn), err: acceptErr}
		result = errors.New("Serve hasn't returned")
		go func() { result = Serve(l) }()
		for i, talk := range clients {
			c := &connection{}
			c.Conn, c.client = net.Pipe()
			select {
			case l.waiting <- c:
			case <-time.After(time.Minute):
				check.Fail(t, fmt.Sprintf("client %d connects (rule 3)", i+1), "a call to Accept", "none")
			}
			synctest.Wait()
			talk(t, c)
			c.echoed = nil
			c.client.Close()
			c.expectClosed(t, "the client's stream has ended")
			check.Equal(t, "the extra bytes sent after the client's stream has ended", string(c.echoed), "")
		}
		close(l.waiting)
		synctest.Wait()
	})
	return result
}

func says(messages ...string) func(*testing.T, *connection) {
	return func(t *testing.T, c *connection) { c.expectEcho(t, messages...) }
}
