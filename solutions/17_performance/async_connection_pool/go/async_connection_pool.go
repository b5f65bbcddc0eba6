package connpool

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

var ErrClosed = errors.New("the pool is closed")

// A Conn is a database connection. Reset and Ping can fail, or hang until ctx is done.
type Conn interface {
	Reset(ctx context.Context) error
	Ping(ctx context.Context) error
	// Close doesn't block, and must be called only once.
	Close()
}

// Config has a pool's settings. Zero has no special meaning.
type Config struct {
	// Dial opens a connection. It can fail, or hang until ctx is done.
	Dial        func(ctx context.Context) (Conn, error)
	MaxOpen     int // At least 1.
	MaxIdle     int // From 0 to MaxOpen.
	CheckAfter  time.Duration
	MaxLifetime time.Duration // A connection's age is measured from the end of Dial.
}

// A Pool reuses connections.
type Pool struct {
	config Config
	// Every connection that isn't idle occupies a slot. Blocked senders are served in FIFO order.
	slots   chan struct{}
	closing chan struct{}

	mu     sync.Mutex
	idle   []*entry
	closed bool
}

// A Lease is one checkout of a connection. Only the first call to Release or Discard has any effect.
type Lease struct {
	Conn Conn // The value that Dial returned.

	pool   *Pool
	dialed time.Time
	once   sync.Once
}

// New returns a pool with no connections.
func New(config Config) *Pool {
	return &Pool{config: config, slots: make(chan struct{}, config.MaxOpen), closing: make(chan struct{})}
}

// Get checks out a connection. If Dial fails, Get returns that error without retrying.
func (p *Pool) Get(ctx context.Context) (*Lease, error) {
	select {
	case p.slots <- struct{}{}:
	case <-p.closing:
		return nil, ErrClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	lease, err := p.checkOut(ctx)
	if err != nil {
		// Give the slot back, or every failure and timeout would shrink the pool for good.
		<-p.slots
	}
	return lease, err
}

// Release makes the connection idle. It closes the connection instead if the pool is closed, or if
// MaxIdle others are already idle. You may also hand the connection directly to a waiting Get.
func (l *Lease) Release() {
	l.once.Do(func() {
		if !l.pool.putIdle(&entry{conn: l.Conn, dialed: l.dialed, released: time.Now()}) {
			l.Conn.Close()
		}

		// Free the slot last, or a waiter could dial while this connection is open, and exceed MaxOpen.
		<-l.pool.slots
	})
}

// Discard closes a connection that the caller found to be broken.
func (l *Lease) Discard() {
	l.once.Do(func() {
		l.Conn.Close()
		<-l.pool.slots
	})
}

// Close closes the idle connections, and doesn't wait for the others. A Get that is already calling
// the database may still succeed. Close may be called more than once, and every test ends with it.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.closed {
		return
	}
	p.closed = true
	close(p.closing)

	for _, e := range p.idle {
		e.conn.Close()
	}
	p.idle = nil
}

// An entry is an idle connection.
type entry struct {
	conn             Conn
	dialed, released time.Time
}

// checkOut finds a connection for a caller that holds a slot.
func (p *Pool) checkOut(ctx context.Context) (*Lease, error) {
	// Once ctx is done, Reset and Ping can fail on healthy connections, so don't try any more of them.
	for ctx.Err() == nil {
		e, err := p.takeIdle()
		if err != nil {
			return nil, err
		}

		if e == nil {
			conn, err := p.config.Dial(ctx)
			if err != nil {
				return nil, fmt.Errorf("dialing: %w", err)
			}
			return &Lease{Conn: conn, pool: p, dialed: time.Now()}, nil
		}

		if p.prepare(ctx, e) {
			return &Lease{Conn: e.conn, pool: p, dialed: e.dialed}, nil
		}
		e.conn.Close()
	}
	return nil, ctx.Err()
}

// prepare readies an idle connection for its next user, and reports whether it is still usable.
func (p *Pool) prepare(ctx context.Context, e *entry) bool {
	needsPing := time.Since(e.released) >= p.config.CheckAfter
	if needsPing && e.conn.Ping(ctx) != nil {
		return false
	}
	if e.conn.Reset(ctx) != nil {
		return false
	}

	// The age comes last, because the connection can expire during a slow Ping or Reset.
	return time.Since(e.dialed) < p.config.MaxLifetime
}

// takeIdle returns nil if no connection is idle.
func (p *Pool) takeIdle() (*entry, error) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.closed {
		return nil, ErrClosed
	}
	if len(p.idle) == 0 {
		return nil, nil
	}

	e := p.idle[len(p.idle)-1]
	p.idle = p.idle[:len(p.idle)-1]
	return e, nil
}

// putIdle reports whether the pool kept the connection.
func (p *Pool) putIdle(e *entry) bool {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.closed || len(p.idle) >= p.config.MaxIdle {
		return false
	}
	p.idle = append(p.idle, e)
	return true
}
