package turns

import (
	"math/rand/v2"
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
	// Without the race detector, the runtime would always start them in the same order.
	order := rand.New(rand.NewPCG(currentPlan().seed, steps()))
	for _, i := range order.Perm(len(functions)) {
		calls = append(calls, Go(functions[i]))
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

// Finishes is a quicker [Call.Returns] for racing scenarios, after which other goroutines may still be running.
func (c *Call[T]) Finishes(t *testing.T, what string) T {
	t.Helper()
	yieldUntilQuiet(quietTurns)
	select {
	case <-c.done:
		return c.result
	default:
		return c.Returns(t, what)
	}
}

func whereBlocked() string {
	now := takeSnapshot()
	return now.describe(now.bubble)
}
