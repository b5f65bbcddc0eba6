package calls

import (
	"cmp"
	"context"
	"errors"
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
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	// If both cases are ready, select may pick either, so ask the context.
	return ctx.Err()
}

// Retry repeats call until it succeeds. Every error is worth a retry, including a timeout.
func Retry(ctx context.Context, policy Policy, call Call) (string, error) {
	if err := ctx.Err(); err != nil {
		return "", err
	}

	for attempt := 1; ; attempt++ {
		response, err := callWithTimeout(ctx, policy.Timeout, call)
		if err == nil {
			return response, nil
		}
		if attempt == policy.Attempts {
			// If ctx has ended, report that instead of the failure that it caused.
			return "", cmp.Or(ctx.Err(), err)
		}

		if err := Sleep(ctx, policy.Delay); err != nil {
			return "", err
		}
	}
}

// callWithTimeout cancels its context as soon as the call is over. A defer in Retry's loop wouldn't run
// until Retry returned.
func callWithTimeout(ctx context.Context, timeout time.Duration, call Call) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return call(ctx)
}

// First sends the same request to one or more replicas, and returns the fastest successful response.
func First(ctx context.Context, replicas ...Call) (string, error) {
	if err := ctx.Err(); err != nil {
		return "", err
	}

	// Returning cancels the calls that are still running.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	type result struct {
		response string
		err      error
	}

	// With room for every result, the losers can exit although nobody receives from them.
	results := make(chan result, len(replicas))
	for _, call := range replicas {
		go func() {
			response, err := call(ctx)
			results <- result{response, err}
		}()
	}

	var failures []error
	for range replicas {
		select {
		case r := <-results:
			if r.err == nil {
				return r.response, nil
			}
			failures = append(failures, r.err)
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}

	// The calls may all have failed because ctx ended.
	return "", cmp.Or(ctx.Err(), errors.Join(failures...))
}

// Detached makes a call that must outlive its request, such as a refund, and returns its result.
func Detached(ctx context.Context, timeout time.Duration, call Call) (string, error) {
	// WithoutCancel drops the cancellation and the deadline. Unlike Background, it keeps the values.
	return callWithTimeout(context.WithoutCancel(ctx), timeout, call)
}
