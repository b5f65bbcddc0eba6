package main

import (
	"io"
	"net"
	"sync"
)

// An Outbox queues lines for one client, and writes them on a goroutine of its own.
// The queue is a slice, because a channel's capacity counts lines instead of bytes.
type Outbox struct {
	conn     net.Conn
	maxBytes int
	wake     chan struct{} // tells the writer that there are lines
	done     chan struct{} // closed when the writer has stopped

	mu           sync.Mutex
	lines        []string
	queuedBytes  int
	disconnected bool
}

// NewOutbox returns the outbox for a connection, and starts its writer.
func NewOutbox(conn net.Conn, maxBytes int) *Outbox {
	o := &Outbox{
		conn:     conn,
		maxBytes: maxBytes,
		wake:     make(chan struct{}, 1),
		done:     make(chan struct{}),
	}
	go o.writeLines()
	return o
}

// Send queues a line, or disconnects the client if it's too far behind. It never blocks.
func (o *Outbox) Send(line string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.disconnected {
		return
	}
	if o.queuedBytes+len(line) > o.maxBytes {
		o.disconnected = true
		o.conn.Close() // This wakes the goroutines that are blocked on the connection.
		return
	}
	o.lines = append(o.lines, line)
	o.queuedBytes += len(line)
	select {
	case o.wake <- struct{}{}:
	default: // A wakeup is already pending.
	}
}

// Finish waits until the queued lines have been written, or writing has failed.
// Send must not be called afterward.
func (o *Outbox) Finish() {
	close(o.wake)
	<-o.done
}

func (o *Outbox) writeLines() {
	defer close(o.done)
	for range o.wake {
		o.mu.Lock()
		lines := o.lines
		o.lines = nil
		o.mu.Unlock()

		for _, line := range lines {
			if _, err := io.WriteString(o.conn, line); err != nil {
				return // The reading goroutine finds out too, and cleans up.
			}
			o.mu.Lock()
			o.queuedBytes -= len(line)
			o.mu.Unlock()
		}
	}
}
