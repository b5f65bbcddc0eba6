package turns

import (
	"sync"
	"sync/atomic"
)

// Once replaces [sync.Once] in the answer. The original makes later callers wait for a mutex, which
// stops the fake clock, although waiting for a slow function is what it is for.
type Once struct {
	done    atomic.Bool
	mu      sync.Mutex
	running *sync.Cond
}

func (o *Once) Do(f func()) {
	if o.done.Load() || !o.claimOrWait() {
		return
	}
	defer func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.done.Store(true)
		o.running.Broadcast()
	}()
	f()
}

func (o *Once) claimOrWait() (claimed bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.running == nil {
		o.running = sync.NewCond(&o.mu)
		return true
	}
	for !o.done.Load() {
		o.running.Wait()
	}
	return false
}

// OnceFunc replaces [sync.OnceFunc], but leaves it to the original to repeat a panic.
func OnceFunc(f func()) func() {
	var once Once
	original := sync.OnceFunc(f)
	return func() {
		once.Do(original)
		original()
	}
}

// OnceValue replaces [sync.OnceValue].
func OnceValue[T any](f func() T) func() T {
	var value T
	compute := OnceFunc(func() { value = f() })
	return func() T {
		compute()
		return value
	}
}

// OnceValues replaces [sync.OnceValues].
func OnceValues[A, B any](f func() (A, B)) func() (A, B) {
	var a A
	var b B
	compute := OnceFunc(func() { a, b = f() })
	return func() (A, B) {
		compute()
		return a, b
	}
}
