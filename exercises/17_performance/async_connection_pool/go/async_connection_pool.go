// # A cancellation-safe connection pool
//
// The database is slow for a minute, callers time out, and the pool stays exhausted from then on. Write a
// pool that recovers its full capacity after any failure. Any goroutine may call its methods.
//
// 1. At most `MaxOpen` connections are open or being dialed. A connection is open until its `Close` returns.
// 2. Callers that have to wait for a connection are served in FIFO order.
// 3. `Get` dials only if no idle connection is left.
// 4. `Get` resets a previously used connection before handing it out.
// 5. It also pings that connection if, and only if, it has been idle for at least `CheckAfter`.
// 6. If `Reset` or `Ping` fails, `Get` closes the connection and carries on without losing its turn.
// 7. It does the same if a used connection's age is `MaxLifetime` or more when it would be handed out.
// 8. Once `ctx` is done, `Get` returns `ctx.Err()` instead of waiting, dialing or taking an idle connection.
// 9. A slow `Dial`, `Reset` or `Ping` doesn't delay other callers, so don't block while holding a lock.
// 10. After `Close`, `Get` returns `ErrClosed`. That includes calls that are waiting for their turn.
//
// The comments in the code specify the rest.
//
// Example with a `MaxOpen` of 1: A holds the connection, and B is waiting. A calls `Discard`, and B dials.
//
// How it's tested: a fake database fails or hangs in each of its calls, and the methods race against each
// other and against cancellation. The tests report deadlocks, leaks and data races. Use the `time` package
// as usual, but don't poll, because its clock is fake.

package connpool

import (
	"context"
	"errors"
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
	// Add your fields here.
}

// A Lease is one checkout of a connection. Only the first call to Release or Discard has any effect.
type Lease struct {
	Conn Conn // The value that Dial returned.
	// Add your fields here.
}

// New returns a pool with no connections.
func New(config Config) *Pool {
	panic("step 1: set up the pool")
}

// Get checks out a connection. If Dial fails, Get returns that error without retrying.
func (p *Pool) Get(ctx context.Context) (*Lease, error) {
	panic("step 2: wait for a turn, then reuse a connection or dial")
}

// Release makes the connection idle. It closes the connection instead if the pool is closed, or if
// MaxIdle others are already idle. You may also hand the connection directly to a waiting Get.
func (l *Lease) Release() {
	panic("step 3: return the connection to the pool")
}

// Discard closes a connection that the caller found to be broken.
func (l *Lease) Discard() {
	panic("step 4: close the connection, and make room for another")
}

// Close closes the idle connections, and doesn't wait for the others. A Get that is already calling
// the database may still succeed. Close may be called more than once, and every test ends with it.
func (p *Pool) Close() {
	panic("step 5: wake the waiters, and close the idle connections")
}
