package turns

import (
	"testing"

	"kit/check"
)

// A Call is a function call that runs in its own goroutine.
type Call[T any] struct {
	done   chan struct{}
	result T
}

// Start calls f in a new goroutine, and returns without waiting for it to begin.
func Start[T any](f func() T) *Call[T] {
	call := &Call[T]{done: make(chan struct{})}
	go func() {
		call.result = f()
		close(call.done)
	}()
	return call
}

// A Result holds a function's two return values.
type Result[T any] struct {
	Value T
	Err   error
}

// Start2 is [Start] for a function that also returns an error.
func Start2[T any](f func() (T, error)) *Call[Result[T]] {
	return Start(func() Result[T] {
		value, err := f()
		return Result[T]{value, err}
	})
}

// Go is [Start] for a function that returns nothing.
func Go(f func()) *Call[struct{}] {
	return Start(func() struct{} {
		f()
		return struct{}{}
	})
}

// Together calls the functions concurrently, and waits for all of them.
func Together(functions ...func()) {
	var calls []*Call[struct{}]
	for _, f := range functions {
		calls = append(calls, Go(f))
	}
	for _, call := range calls {
		call.Wait()
	}
}

// Wait returns the call's result, and lets the clock advance until there is one.
func (c *Call[T]) Wait() T {
	<-c.done
	return c.result
}

// Done settles, and reports whether the call has returned.
func (c *Call[T]) Done() bool {
	Settle()
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// Blocks settles, and fails if the call has returned.
func (c *Call[T]) Blocks(t *testing.T, what string) {
	t.Helper()
	if c.Done() {
		actual := "it returned"
		if _, void := any(c.result).(struct{}); !void {
			actual += " " + check.Show(c.result)
		}
		check.Fail(t, what, "it blocks", actual)
	}
}

// Returns settles, and returns the call's result. It fails if the call is still blocked.
func (c *Call[T]) Returns(t *testing.T, what string) T {
	t.Helper()
	if !c.Done() {
		check.Fail(t, what, "it returns", "it is still blocked"+whereBlocked())
	}
	return c.result
}

func whereBlocked() string { return describe(takeSnapshot().bubble) }
