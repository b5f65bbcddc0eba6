package main

// A replica sends SYNC. The primary responds with a record for each key, then an empty
// record, and then the record of each later write. When it has nothing to send, it sends
// an empty record as a heartbeat, so that both ends notice a dead connection.

import (
	"bufio"
	"log"
	"net"
	"slices"
	"time"
)

const (
	maxPendingBytes   = 64 << 20
	heartbeatInterval = time.Second
	primaryTimeout    = time.Minute
	retryDelay        = 100 * time.Millisecond
)

// A feed holds the records that are waiting to be sent to one replica.
type feed struct {
	conn    net.Conn
	pending []byte // Guarded by the server's lock.
	ready   chan struct{}
}

// send queues a record without waiting for the replica.
func (f *feed) send(record []byte) {
	if len(f.pending) > maxPendingBytes {
		f.conn.Close() // The replica will reconnect and start over.
		return
	}
	f.pending = append(f.pending, record...)
	select {
	case f.ready <- struct{}{}:
	default: // A wakeup is already on its way.
	}
}

// serveReplica is the primary's end. It returns when the connection breaks.
func (srv *server) serveReplica(conn net.Conn, out *bufio.Writer) {
	f := &feed{conn: conn, ready: make(chan struct{}, 1)}
	// With both steps under one lock, each write is in either the snapshot or the feed.
	srv.mu.Lock()
	snapshot := srv.store.snapshot()
	srv.feeds = append(srv.feeds, f)
	srv.mu.Unlock()
	defer func() {
		srv.mu.Lock()
		defer srv.mu.Unlock()
		srv.feeds = slices.DeleteFunc(srv.feeds, func(other *feed) bool { return other == f })
	}()

	for _, c := range snapshot {
		out.Write(encodeRecord(c))
	}
	out.Write(encodeRecord())
	for out.Flush() == nil {
		select {
		case <-f.ready:
			srv.mu.Lock()
			records := f.pending
			f.pending = nil
			srv.mu.Unlock()
			out.Write(records)
		case <-time.After(heartbeatInterval):
			out.Write(encodeRecord())
		}
	}
}

// follow is the replica's end, which reconnects forever.
func (srv *server) follow(primary string) {
	var lastMessage string
	for {
		if message := srv.replicate(primary).Error(); message != lastMessage {
			log.Printf("no connection to the primary: %s", message)
			lastMessage = message
		}
		time.Sleep(retryDelay)
	}
}

// replicate uses one connection until it fails, so it always returns an error.
func (srv *server) replicate(primary string) error {
	conn, err := net.DialTimeout("tcp", primary, time.Second)
	if err != nil {
		return err
	}
	defer conn.Close()
	if _, err := conn.Write([]byte("SYNC\r\n")); err != nil {
		return err
	}
	in := newReader(conn)
	next := func() ([]change, error) {
		conn.SetReadDeadline(time.Now().Add(primaryTimeout))
		return readRecord(in)
	}

	// Clients keep seeing the old data until the snapshot is complete.
	snapshot := newStore(0)
	for {
		changes, err := next()
		if err != nil {
			return err
		}
		if len(changes) == 0 {
			break
		}
		snapshot.apply(changes)
	}
	log.Printf("loaded %d keys from the primary", len(snapshot.entries))
	srv.mu.Lock()
	*srv.store = *snapshot // Sessions keep their pointer to the store.
	srv.mu.Unlock()

	for {
		changes, err := next()
		if err != nil {
			return err
		}
		srv.mu.Lock()
		srv.store.apply(changes)
		srv.mu.Unlock()
	}
}
