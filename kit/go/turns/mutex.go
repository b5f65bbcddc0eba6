package turns

import (
	"runtime"
	"slices"
	"sync"
	"time"
)

// Mutex replaces [sync.Mutex] in the answer, so that a report can say who holds it.
type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock()         { lockAfterDelay(m, m.inner.Lock) }
func (m *Mutex) TryLock() bool { return tryAcquire(m, exclusive, m.inner.TryLock) }
func (m *Mutex) Unlock()       { release(m, m.inner.Unlock) }

// RWMutex replaces [sync.RWMutex] in the same way.
type RWMutex struct{ inner sync.RWMutex }

func (m *RWMutex) Lock()                { lockAfterDelay(m, m.inner.Lock) }
func (m *RWMutex) TryLock() bool        { return tryAcquire(m, exclusive, m.inner.TryLock) }
func (m *RWMutex) Unlock()              { release(m, m.inner.Unlock) }
func (m *RWMutex) RLock()               { acquire(m, shared, m.inner.RLock) }
func (m *RWMutex) TryRLock() bool       { return tryAcquire(m, shared, m.inner.TryRLock) }
func (m *RWMutex) RUnlock()             { release(m, m.inner.RUnlock) }
func (m *RWMutex) RLocker() sync.Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (r *readLocker) Lock()   { (*RWMutex)(r).RLock() }
func (r *readLocker) Unlock() { (*RWMutex)(r).RUnlock() }

type lockMode string

const (
	exclusive lockMode = "locked"
	shared    lockMode = "read-locked"
)

// A claim is a goroutine's hold on a lock, or its wait for one.
type claim struct {
	lock      sync.Locker // Nil if the entry is unused.
	mode      lockMode
	held      bool
	goroutine int
	stack     [2048]byte
	stackSize int
}

// claims is unsynchronized, like schedule. It only serves reports, so it drops what doesn't fit.
var claims [32]claim

//go:norace
func forgetClaims() {
	for i := range claims {
		claims[i].lock = nil
	}
}

//go:norace
func currentClaims() []claim {
	copied := claims
	return copied[:]
}

// DelayNextLock makes the next goroutine that calls Lock on one of the answer's mutexes sleep first.
// Another call can then overtake it at a later time, which exposes a clock reading outside the lock.
//
//go:norace
func DelayNextLock(d time.Duration) { schedule.lockDelay = d }

//go:norace
func lockAfterDelay(lock sync.Locker, wait func()) {
	delay := schedule.lockDelay
	schedule.lockDelay = 0

	// Sleeping while a lock is held could stop the clock.
	isInUse := func(c claim) bool { return c.lock != nil }
	if delay > 0 && !slices.ContainsFunc(currentClaims(), isInUse) {
		time.Sleep(delay)
	}
	acquire(lock, exclusive, wait)
}

//go:norace
func acquire(lock sync.Locker, mode lockMode, wait func()) {
	if schedule.active && schedule.steps < shuffledSteps {
		for i := range claims {
			if c := &claims[i]; c.lock == nil {
				c.lock, c.mode, c.held = lock, mode, false
				c.stackSize = runtime.Stack(c.stack[:], false)
				c.goroutine = goroutineID(c.stack[:])
				wait()
				c.held = true
				return
			}
		}
	}
	wait()
}

func tryAcquire(lock sync.Locker, mode lockMode, try func() bool) bool {
	if !try() {
		return false
	}
	acquire(lock, mode, func() {})
	return true
}

// release prefers the caller's own claim, but one goroutine may unlock what another has locked.
//
//go:norace
func release(lock sync.Locker, unlock func()) {
	var found *claim
	for i := range claims {
		if c := &claims[i]; c.lock == lock && c.held && (found == nil || c.goroutine == callerID()) {
			found = c
		}
	}
	if found != nil {
		found.lock = nil
	}
	unlock()
}

func callerID() int {
	header := make([]byte, 32)
	return goroutineID(header[:runtime.Stack(header, false)])
}

// goroutineID returns the first number in a stack trace.
//
//go:norace
func goroutineID(stack []byte) (id int) {
	for _, b := range stack {
		if '0' <= b && b <= '9' {
			id = 10*id + int(b-'0')
		} else if id > 0 {
			break
		}
	}
	return id
}
