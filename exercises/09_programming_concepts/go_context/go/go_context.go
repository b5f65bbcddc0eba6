// # Cancellation and deadlines with Go's context
//
// A checkout service keeps calling its backends long after the customer has closed the tab. Implement
// four helpers that stop work once nobody needs it, but still finish the work that must not be lost.
//
// 1. `Sleep`, `Retry` and `First` return `ctx.Err()` as soon as `ctx` is done.
// 2. If it is done already, they start no call.
// 3. `Retry` makes up to `Attempts` calls, and returns the first success or else the last error.
// 4. Each attempt gets a context that expires after `Timeout`, or with `ctx` if that is sooner.
// 5. `Retry` waits for `Delay` between attempts, but not after the last one.
// 6. `First` starts all calls concurrently, and returns the first success without waiting for the rest.
// 7. If they all fail, its error matches each of theirs with `errors.Is`.
// 8. `Detached` gives its call the full `timeout`, whatever has happened or happens to `ctx`.
// 9. Every call's context carries the values of `ctx`, such as a request ID.
// 10. Cancel each context that you create as soon as its attempt or function is over.
//
// A call fails promptly, with an error of its own, once its context is done. Only the calls of `First`
// may take a while to notice. Don't sleep or block while holding a lock.
//
// Example: `Attempts` is 3, `Timeout` is 2 s and `Delay` is 1 s, and the backend hangs. The attempts
// start at 0, 3 and 6 s. If `ctx` expires at 4 s, `Retry` returns `context.DeadlineExceeded` at 4 s.
//
// How it's tested: fake backends record their contexts, and a fake clock gives exact times. The tests
// run your goroutines in many different orders, and report deadlocks, goroutine leaks and data races.

package calls

import (
	"context"
	"time"
)

// A Call is a request to a backend.
type Call func(ctx context.Context) (string, error)

// A Policy limits retries. Attempts and Timeout are positive, but Delay can be zero.
type Policy struct {
	Attempts int
	Timeout  time.Duration
	Delay    time.Duration
}

// Sleep returns nil after d, which can be zero.
func Sleep(ctx context.Context, d time.Duration) error {
	panic("step 1: wait for a timer or for cancellation")
}

// Retry repeats call until it succeeds. Every error is worth a retry, including a timeout.
func Retry(ctx context.Context, policy Policy, call Call) (string, error) {
	panic("step 2: give each attempt its own timeout")
}

// First sends the same request to one or more replicas, and returns the fastest successful response.
func First(ctx context.Context, replicas ...Call) (string, error) {
	panic("step 3: race the replicas, and cancel the losers")
}

// Detached makes a call that must outlive its request, such as a refund, and returns its result.
func Detached(ctx context.Context, timeout time.Duration, call Call) (string, error) {
	panic("step 4: keep the context's values, but replace its deadline")
}
