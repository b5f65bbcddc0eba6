package turns

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"time"

	"kit/check"
)

var errCause = errors.New("context.Cause(ctx), which can differ from ctx.Err()")

// WithCancel is like [context.WithCancel], but sets a cause, so a test can tell it from ctx.Err().
func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	return ctx, func() {
		countCancellation()
		cancel(errCause)
	}
}

// WithTimeout is like [context.WithTimeout], but sets a cause as [WithCancel] does.
func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(parent, d, errCause)
}

// CancelDuring starts a call that would block, cancels its context at a point that depends on the
// schedule, and checks the call's error. With 300 schedules, it finds a wakeup that gets lost
// between checking the context and starting to wait. Nothing else in the scenario may wake the call.
func CancelDuring(t *testing.T, what string, f func(context.Context) error, expected error) {
	t.Helper()
	ctx, cancel := WithCancel(context.Background())
	call := Start(func() error { return f(ctx) })
	for range 1 << (currentPlan().random(0) % 5) {
		runtime.Gosched()
	}
	cancel()
	what += ", if the context is canceled just as the wait begins"
	check.ErrorIs(t, what, call.Finishes(t, what), expected)
}
