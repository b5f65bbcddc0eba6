// # Circuit breaker state machine
//
// The payment provider is down, and every checkout waits 30 seconds to find out. A circuit breaker tracks
// the outcomes of recent calls and fails fast while the provider is unhealthy. Implement one that many
// goroutines can share.
//
// 1. The breaker starts out closed, which means that `Do` runs every call.
// 2. Each success and failure is recorded until it expires, exactly `Window` after the call ended.
// 3. After each success or failure, the breaker opens if there are at least `MinCalls` unexpired outcomes
//    and at least `Percent` percent of them are failures.
// 4. It stays open for `Pause`, during which `Do` rejects calls with an `*OpenError`.
// 5. From `RetryAt` on, it is half-open: up to `Trials` calls run at once, and others get `ErrBusy`.
// 6. A successful trial call closes the breaker and resets it completely, with no recorded outcomes.
// 7. A failed trial call reopens it for twice as long as the previous time, up to `MaxPause`.
// 8. A call is stale if the breaker has opened, reopened or closed since admitting it. A stale call has no
//    effect on the breaker, and doesn't count toward `Trials`.
// 9. Calls run concurrently, so don't hold a lock during a call.
//
// The comments in the code specify the rest.
//
// Example: `MinCalls` is 4, `Percent` is 50 and `Pause` is 10 seconds. A success, a failure, a success and
// a failure in seconds 1 to 4 open the breaker until second 14. The trial call at second 14 fails, so the
// breaker reopens until second 34.
//
// Before you start: how can the breaker tell a stale call from a new one that started at the same instant?
//
// How it's tested: fixed and random scripts of overlapping calls are compared with a model, and calls race
// against each other. Use `time.Now` as usual, which reads a fake clock in the tests.

package breaker

import (
	"errors"
	"time"
)

var ErrBusy = errors.New("the breaker is waiting for its trial calls")

// An OpenError says when the breaker will allow a trial call.
type OpenError struct{ RetryAt time.Time }

func (e *OpenError) Error() string {
	return "the breaker is open until " + e.RetryAt.UTC().Format(time.RFC3339Nano)
}

// Config has a breaker's settings. All of them are positive, and MaxPause is at least Pause.
type Config struct {
	MinCalls, Percent, Trials int
	Window, Pause, MaxPause   time.Duration
}

// A Breaker guards the calls to one dependency.
type Breaker struct {
	// Add your fields here.
}

// New returns a closed breaker.
func New(config Config) *Breaker {
	panic("step 1: set up the state")
}

// Do runs call once and returns its error, unless the breaker rejects it.
//
//   - nil is a success.
//   - An error that is or wraps context.Canceled is neither a success nor a failure.
//   - Any other error is a failure.
//   - A panic is also a failure, and it propagates to Do's caller.
func (b *Breaker) Do(call func() error) error {
	panic("step 2: admit the call, run it, and record its outcome")
}
