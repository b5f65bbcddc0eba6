// # Limit concurrency with a counting semaphore
//
// A service has two hundred goroutines, but its database can handle only ten concurrent queries, and a
// large report counts as several. A buffered channel can't hand out several permits atomically, so
// implement a weighted semaphore. Any goroutine may call its methods, and `n` is always at least 1.
//
// 1. `Acquire` blocks until it can take all `n` permits at once.
// 2. Callers are served in FIFO order, so a small request never overtakes a large one that is waiting.
// 3. The first waiter never stays blocked while there are enough permits for it.
// 4. `Acquire` returns `ErrTooMany` immediately if `n` exceeds the semaphore's size.
// 5. `Acquire` returns `ctx.Err()` if `ctx` is done before it gets its permits, even if they are available.
// 6. A call that fails neither takes nor adds any permits.
// 7. `TryAcquire` succeeds exactly when `Acquire` would succeed without waiting.
// 8. `Release` returns `ErrNotHeld` if fewer than `n` permits are in use.
// 9. After `Close`, `Acquire` returns `ErrClosed`. That includes calls that are already waiting.
//
// If several errors apply, return any of them. A waiter may still succeed if its permits arrive before it
// notices the cancellation.
//
// Example with a size of 3: A holds 2 permits. B asks for 3 and waits. C asks for 1 and waits behind B.
// When B's context is canceled, C gets its permit.
//
// How it's tested: the tests compare which calls block with a model, and race the methods against each
// other and against cancellation. They report deadlocks, goroutine leaks and data races. Don't poll.

package semaphore

import (
	"context"
	"errors"
)

var (
	ErrTooMany = errors.New("the request exceeds the semaphore's size")
	ErrNotHeld = errors.New("more permits were released than acquired")
	ErrClosed  = errors.New("the semaphore is closed")
)

// A Semaphore hands out a fixed number of permits.
type Semaphore struct {
	// Add your fields here.
}

// New returns a semaphore with size permits, all of them available. size is at least 1.
func New(size int) *Semaphore {
	panic("step 1: set up the permits")
}

// TryAcquire reports whether it took n permits. It never waits for them.
func (s *Semaphore) TryAcquire(n int) bool {
	panic("step 2: take permits without waiting")
}

// Release returns n permits, which any goroutine may have acquired. It works the same way after Close.
func (s *Semaphore) Release(n int) error {
	panic("step 3: return permits, and pass them on to waiters")
}

// Acquire takes n permits. ctx only limits the wait.
func (s *Semaphore) Acquire(ctx context.Context, n int) error {
	panic("step 4: join the queue, and wait for permits or cancellation")
}

// Close doesn't wait for permits to be released. It may be called more than once.
func (s *Semaphore) Close() {
	panic("step 5: reject current and future waiters")
}
