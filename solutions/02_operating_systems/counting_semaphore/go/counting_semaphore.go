package semaphore

import (
	"context"
	"errors"
	"slices"
	"sync"
)

var (
	ErrTooMany = errors.New("the request exceeds the semaphore's size")
	ErrNotHeld = errors.New("more permits were released than acquired")
	ErrClosed  = errors.New("the semaphore is closed")
)

// A Semaphore hands out a fixed number of permits.
type Semaphore struct {
	size int

	mu      sync.Mutex
	free    int
	waiters []*waiter // Oldest first.
	closed  bool
}

// New returns a semaphore with size permits, all of them available. size is at least 1.
func New(size int) *Semaphore {
	return &Semaphore{size: size, free: size}
}

// TryAcquire reports whether it took n permits. It never waits for them.
func (s *Semaphore) TryAcquire(n int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	// Taking free permits ahead of a waiter could starve a large request.
	if s.closed || len(s.waiters) > 0 || n > s.free {
		return false
	}

	s.free -= n
	return true
}

// Release returns n permits, which any goroutine may have acquired. It works the same way after Close.
func (s *Semaphore) Release(n int) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if n > s.size-s.free {
		return ErrNotHeld
	}

	s.free += n
	s.serve()
	return nil
}

// Acquire takes n permits. ctx only limits the wait.
func (s *Semaphore) Acquire(ctx context.Context, n int) error {
	if n > s.size {
		return ErrTooMany
	}
	if err := ctx.Err(); err != nil {
		return err
	}

	// Every caller joins the queue, so none can overtake another. If nobody is ahead of it and there are
	// enough permits, it is served right away.
	w := &waiter{n: n, result: make(chan error, 1)}
	s.mu.Lock()
	s.waiters = append(s.waiters, w)
	s.serve()
	s.mu.Unlock()

	select {
	case err := <-w.result:
		return err
	case <-ctx.Done():
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	i := slices.Index(s.waiters, w)
	if i < 0 {
		// The waiter was served before it could leave the queue. Returning ctx.Err() now would leak
		// any permits that it was given.
		return <-w.result
	}

	// This waiter may have been holding up smaller requests, which can now proceed.
	s.waiters = slices.Delete(s.waiters, i, i+1)
	s.serve()
	return ctx.Err()
}

// Close doesn't wait for permits to be released. It may be called more than once.
func (s *Semaphore) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.closed = true
	s.serve()
}

type waiter struct {
	n      int
	result chan error // Buffered, so that serve never blocks while it holds the lock.
}

// serve wakes every waiter that can proceed. The caller holds the lock.
func (s *Semaphore) serve() {
	for len(s.waiters) > 0 {
		switch w := s.waiters[0]; {
		case s.closed:
			w.result <- ErrClosed
		case w.n <= s.free:
			// Take the permits on the waiter's behalf, so that nobody else gets them before it wakes up.
			s.free -= w.n
			w.result <- nil
		default:
			// Everyone else has to wait too, even if their requests would fit.
			return
		}
		s.waiters = s.waiters[1:]
	}
}
