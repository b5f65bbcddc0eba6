// # Build a mutex on a futex
//
// A lock is acquired a million times per second, and it is almost always free. This uncontended case must
// not require a system call. When the lock is contended, a thread has to sleep, and another thread has to
// wake it.
//
// Implement `Mutex`, using its `Futex` as the only state. Futexes are specific to Linux, so the tests
// provide a model of one, and goroutines stand in for threads. Only the owner calls `Unlock`.
//
// 1. Only one goroutine owns the lock at a time.
// 2. `TryLock` acquires a free lock and returns true. Otherwise, it returns false and changes nothing.
// 3. `Lock` sleeps in `Wait` until it acquires the lock. It may spin briefly first.
// 4. No goroutine sleeps forever while the lock is free.
// 5. `Unlock` wakes at most one goroutine.
// 6. An uncontended `Lock` and `Unlock` call neither `Wait` nor `Wake`.
//
// Example: A locks (state 1). B tries to lock and goes to sleep (state 2). A unlocks (state 0) and wakes
// B.
//
// Before you start: B wakes up and acquires the lock. Can it tell whether a third goroutine is still
// asleep?
//
// How it's tested: a scheduler may switch goroutines between any two futex operations, and reports
// deadlocks. The tests also cause spurious wakeups. They wrap the same futex in a new `Mutex` for every
// call.

package futexmutex

// A Futex is an integer that threads can sleep on. It starts at 0, and each method is atomic.
type Futex interface {
	// These work like the methods of atomic.Uint32.
	Load() uint32
	Store(value uint32)
	Swap(value uint32) (old uint32)
	CompareAndSwap(old, value uint32) (swapped bool)

	// Wait is a system call that sleeps only if the value is expected. It may return spuriously.
	Wait(expected uint32)
	// Wake is a system call that wakes up to count of the threads that are asleep right now.
	Wake(count int)
}

const (
	free   = 0
	taken  = 1
	wanted = 2 // The lock is taken, and another thread may be waiting for it.
)

type Mutex struct {
	Futex Futex
}

func (m *Mutex) TryLock() bool {
	panic("step 1: take a free lock in one atomic operation")
}

func (m *Mutex) Lock() {
	panic("step 2: try the fast path, then sleep until the lock is yours")
}

func (m *Mutex) Unlock() {
	panic("step 3: free the lock, and wake a waiter if there may be one")
}
