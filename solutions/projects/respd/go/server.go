package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"
)

type server struct {
	readOnly bool
	cluster  *cluster // nil unless cluster mode is on.

	// mu guards the fields below. It is never held while waiting for a socket.
	mu    sync.Mutex
	store *store
	aof   *appendOnlyFile // nil unless APPENDONLY is on.
	feeds []*feed
}

func (srv *server) handle(conn *net.TCPConn) {
	defer conn.Close()
	out := bufio.NewWriter(conn)
	in := newReader(flushingReader{conn, out})
	s := &session{version: 2, store: srv.store, cluster: srv.cluster}
	for {
		request, err := readCommand(in)
		var malformed protocolError
		switch {
		case errors.As(err, &malformed):
			writeReply(out, fmt.Errorf("ERR %w", err), s.version)
			out.Flush()
			linger(conn)
			return
		case err != nil:
			return // The client is gone.
		case len(request) == 1 && request[0] == "SYNC" && !srv.readOnly:
			srv.serveReplica(conn, out)
			return
		case len(request) > 0 && upper(request[0]) == "QUIT":
			writeReply(out, simpleString("OK"), s.version)
			out.Flush()
			linger(conn)
			return
		case len(request) > 0:
			result := srv.execute(s, request)
			writeReply(out, result, s.version)
		}
	}
}

func (srv *server) execute(s *session, request []string) reply {
	cmd, ok := commands[upper(request[0])]
	if !ok {
		return errors.New("ERR unknown command")
	}
	args := request[1:]
	if !cmd.arity(len(args)) {
		return errors.New("ERR wrong number of arguments")
	}
	if srv.cluster != nil && cmd.keys != nil {
		if err := srv.cluster.check(cmd.keys(args)); err != nil {
			return err
		}
	}
	if cmd.writes && srv.readOnly {
		return errors.New("READONLY this server is a replica")
	}

	srv.mu.Lock()
	defer srv.mu.Unlock()
	srv.store.expire()
	result := cmd.run(s, args)
	srv.commit()
	return result
}

// commit records a command's changes. The caller still holds the lock, so the records are
// in the order of the commands, and no client can see a change that isn't recorded.
func (srv *server) commit() {
	changes := srv.store.takeChanges()
	if len(changes) == 0 || srv.aof == nil && len(srv.feeds) == 0 {
		return
	}
	record := encodeRecord(changes...)
	if srv.aof != nil {
		srv.aof.append(record)
	}
	for _, f := range srv.feeds {
		f.send(record)
	}
}

// load recovers the data from the append-only file, before there are any clients.
func (srv *server) load(dir string) error {
	aof, err := openAppendOnlyFile(dir)
	if err != nil {
		return err
	}
	if err := aof.replay(srv.store); err != nil {
		return err
	}
	srv.aof = aof
	go aof.syncPeriodically()
	// The limit may be lower than it was, and expired keys don't count.
	srv.store.expire()
	srv.store.evict(srv.store.clock)
	srv.commit()
	return nil
}

// expirePeriodically frees expired keys even if no commands arrive.
func (srv *server) expirePeriodically() {
	for range time.Tick(100 * time.Millisecond) {
		srv.mu.Lock()
		srv.store.expire()
		srv.mu.Unlock()
	}
}

// A flushingReader sends the buffered replies whenever it is about to wait for input.
// A pipeline's replies share a system call, but never wait for an incomplete command.
type flushingReader struct {
	conn net.Conn
	out  *bufio.Writer
}

func (r flushingReader) Read(p []byte) (int, error) {
	if err := r.out.Flush(); err != nil {
		return 0, err
	}
	return r.conn.Read(p)
}

// linger lets the client close the connection first. Closing a socket with unread input
// resets the connection, which can discard the last replies.
func linger(conn *net.TCPConn) {
	conn.CloseWrite()
	conn.SetReadDeadline(time.Now().Add(time.Second))
	io.Copy(io.Discard, conn)
}
