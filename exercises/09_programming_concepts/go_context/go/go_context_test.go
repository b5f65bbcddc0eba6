package calls_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	. "exercises/09_programming_concepts/go_context/go"
	"kit/check"
	"kit/turns"
)

const s = time.Second

var (
	errRefused    = errors.New("connection refused")
	errOverloaded = errors.New("overloaded")
	errAborted    = errors.New("the backend call was aborted")

	policy = Policy{Attempts: 3, Timeout: 2 * s, Delay: s}
	hangs  = responds(time.Hour, "too late", nil)
)

var patient = request{24 * time.Hour, context.Canceled}

func TestSleepEndsWithItsContext(t *testing.T) {
	expect(t, "Sleep for 5s", sleep(5*s), patient, outcome{ReturnsAt: 5 * s})
	expect(t, "Sleep for 0s", sleep(0), patient, outcome{})
	for _, r := range []request{canceledAt(2 * s), expiresAt(2 * s), canceledAt(0)} {
		expect(t, "Sleep for 5s", sleep(5*s), r, outcome{Err: r.err, ReturnsAt: r.after})
	}
	expect(t, "Sleep for 0s", sleep(0), canceledAt(0), outcome{Err: context.Canceled})
}

const retrying = "Retry with the example's policy, if "

func TestRetryReturnsASuccessOrTheLastError(t *testing.T) {
	refused := responds(s, "", errRefused)
	expect(t, retrying+"an empty response takes 1s", retry(policy), patient,
		outcome{"", nil, s, at(0)}, responds(s, "", nil))
	expect(t, retrying+"each call takes 1s and the third succeeds", retry(policy), patient,
		outcome{"ok", nil, 5 * s, at(0, 2*s, 4*s)}, refused, refused, responds(s, "ok", nil))
	expect(t, retrying+"each call fails after 1s", retry(policy), patient,
		outcome{"", errOverloaded, 5 * s, at(0, 2*s, 4*s)}, refused, refused, responds(s, "", errOverloaded))
	expect(t, retrying+"two calls fail with context errors of their own", retry(policy), patient,
		outcome{"ok", nil, 5 * s, at(0, 2*s, 4*s)},
		responds(s, "", context.DeadlineExceeded), responds(s, "", context.Canceled), responds(s, "ok", nil))
}

func TestEachAttemptHasItsOwnTimeout(t *testing.T) {
	expect(t, retrying+"two calls hang and the third takes 1s", retry(policy), patient,
		outcome{"ok", nil, 7 * s, at(0, 3*s, 6*s)}, hangs, hangs, responds(s, "ok", nil))
}

func TestRetryStopsWithItsContext(t *testing.T) {
	for calls, end := range at(0, 2500*time.Millisecond, 4*s, 7*s) {
		for _, r := range []request{canceledAt(end), expiresAt(end)} {
			expect(t, retrying+"the backend hangs", retry(policy), r,
				outcome{"", r.err, end, at(0, 3*s, 6*s)[:calls]}, hangs)
		}
	}
	expect(t, retrying+"the backend hangs", retry(policy), expiresAt(2*s),
		outcome{"", context.DeadlineExceeded, 2 * s, at(0)}, hangs)
	expect(t, "Retry without a delay, if the backend hangs", retry(Policy{Attempts: 3, Timeout: 2 * s}),
		canceledAt(s), outcome{"", context.Canceled, s, at(0)}, hangs)
}

func TestRetryCancelsAnAttemptBeforeItWaits(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		contexts := make(chan context.Context, 10)
		call := turns.Go(func() {
			Retry(context.Background(), policy, func(ctx context.Context) (string, error) {
				contexts <- ctx
				return "", errRefused
			})
		})
		first := <-contexts
		turns.Settle()
		check.ErrorIs(t, "Err of the first attempt's context, during the delay", first.Err(), context.Canceled)
		call.Wait()
	})
}

func TestFirstReturnsTheFastestSuccess(t *testing.T) {
	ok := responds(2*s, "ok", nil)
	expect(t, "First, if one replica takes 2s and two hang", First, patient,
		outcome{"ok", nil, 2 * s, at(0, 0, 0)}, hangs, ok, hangs)
	expect(t, "First, if one replica fails at 1s and three succeed at 2s", First, patient,
		outcome{"ok", nil, 2 * s, at(0, 0, 0, 0)}, responds(s, "partial", errRefused), ok, ok, ok)
	expect(t, "First, if an empty response takes 2s and the loser is slow to stop", First, patient,
		outcome{"", nil, 2 * s, at(0, 0)}, ignoresCancellation, responds(2*s, "", nil))
	expect(t, "First, if its only replica takes 10m", First, patient,
		outcome{"ok", nil, 600 * s, at(0)}, responds(600*s, "ok", nil))
}

func TestFirstLosesNoResultInARace(t *testing.T) {
	instantly := func(response string, err error) Call {
		return func(context.Context) (string, error) { return response, err }
	}
	ok, refused := instantly("ok", nil), instantly("", errRefused)
	turns.Explore(t, 100, func(t *testing.T) {
		for _, replicas := range [][]Call{{refused, ok}, {ok, hangs, ok}} {
			const what = "First, if a replica succeeds at once, while others fail, succeed or hang"
			response, err := First(context.Background(), replicas...)
			check.NoError(t, what, err)
			check.Equal(t, what, response, "ok")
		}
		_, err := First(context.Background(), refused, instantly("", errOverloaded))
		for _, expected := range []error{errRefused, errOverloaded} {
			check.ErrorIs(t, "First, if both replicas fail at once", err, expected)
		}
	})
}

func TestFirstReportsEveryFailure(t *testing.T) {
	for _, err := range []error{errRefused, errOverloaded, context.Canceled} {
		expect(t, "First, if the replicas fail at 1s, 3s and 1s", First, patient,
			outcome{"", err, 3 * s, at(0, 0, 0)},
			responds(s, "", errRefused), responds(3*s, "", errOverloaded), responds(s, "", context.Canceled))
	}
}

func TestFirstStopsWithItsContext(t *testing.T) {
	for _, r := range []request{canceledAt(s), expiresAt(s)} {
		expect(t, "First, if the replicas are slow to stop", First, r,
			outcome{"", r.err, s, at(0, 0)}, ignoresCancellation, ignoresCancellation)
	}
	expect(t, "First", First, canceledAt(0), outcome{Err: context.Canceled}, hangs)
	turns.Explore(t, 200, func(t *testing.T) {
		ctx, cancel := turns.WithCancel(context.Background())
		defer cancel()
		_, err := First(ctx, func(context.Context) (string, error) {
			cancel()
			return "", errAborted
		})
		check.ErrorIs(t, "First, if its only replica fails because ctx was canceled", err, context.Canceled)
	})
}

func TestCancellationIsNeverMissed(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		cancelDuring := func(what string, run helper, calls ...Call) {
			turns.CancelDuring(t, what, func(ctx context.Context) error {
				_, err := run(ctx, calls...)
				return err
			}, context.Canceled)
		}
		cancelDuring("Sleep", sleep(s))
		cancelDuring("Retry with one attempt", retry(Policy{Attempts: 1, Timeout: s}), hangs)
		cancelDuring("First", First, hangs, hangs)
	})

	// A replica that fails promptly would wake First again, and so hide a lost wakeup.
	turns.Explore(t, 300, func(t *testing.T) {
		turns.CancelDuring(t, "First with a replica that is slow to stop", func(ctx context.Context) error {
			_, err := First(ctx, ignoresCancellation)
			return err
		}, context.Canceled)
		time.Sleep(2 * time.Minute)
	})
}

func TestDetachedOutlivesItsRequest(t *testing.T) {
	detached := func(ctx context.Context, calls ...Call) (string, error) { return Detached(ctx, 5*s, calls[0]) }
	for _, r := range []request{patient, canceledAt(0), canceledAt(s), expiresAt(s)} {
		expect(t, "Detached with a timeout of 5s, if the call takes 3s", detached, r,
			outcome{"ok", nil, 3 * s, at(0)}, responds(3*s, "ok", nil))
	}
	expect(t, "Detached with a timeout of 5s, if the call hangs", detached, canceledAt(s),
		outcome{"", errAborted, 5 * s, at(0)}, hangs)
}

func responds(latency time.Duration, response string, err error) Call {
	return func(ctx context.Context) (string, error) {
		if turns.Sleep(ctx, latency) != nil {
			return "", errAborted
		}
		return response, err
	}
}

func ignoresCancellation(context.Context) (string, error) {
	time.Sleep(time.Minute)
	return "too late", nil
}

// A request describes when the caller's context ends.
type request struct {
	after time.Duration
	err   error
}

func canceledAt(d time.Duration) request { return request{d, context.Canceled} }
func expiresAt(d time.Duration) request  { return request{d, context.DeadlineExceeded} }

type requestID struct{}

func (r request) context() (context.Context, context.CancelFunc) {
	ctx := context.WithValue(context.Background(), requestID{}, "req-7")
	if r.err == context.DeadlineExceeded {
		return turns.WithTimeout(ctx, r.after)
	}
	ctx, cancel := turns.WithCancel(ctx)
	if r.after == 0 {
		cancel()
	}
	time.AfterFunc(r.after, cancel)
	return ctx, cancel
}

type outcome struct {
	Response  string
	Err       error
	ReturnsAt time.Duration
	CallsAt   []time.Duration
}

func at(times ...time.Duration) []time.Duration { return times }

// A helper runs the function under test with some backend calls.
type helper func(ctx context.Context, calls ...Call) (string, error)

// expect checks a helper's outcome, and rules 9 and 10 for every call that it makes.
func expect(t *testing.T, what string, run helper, r request, expected outcome, calls ...Call) {
	if r != patient {
		what += fmt.Sprintf(" (%v at %v)", r.err, r.after)
	}
	turns.Explore(t, 20, func(t *testing.T) {
		ctx, cancel := r.context()
		defer cancel()
		start := time.Now()
		var times turns.Log[time.Duration]
		var contexts turns.Log[context.Context]
		var recorded []Call
		for _, call := range calls {
			recorded = append(recorded, func(ctx context.Context) (string, error) {
				times.Add(time.Since(start))
				contexts.Add(ctx)
				return call(ctx)
			})
		}
		response, err := run(ctx, recorded...)
		turns.Settle()
		check.Equal(t, what, outcome{response, err, time.Since(start), times.Events()}, expected)
		for _, ctx := range contexts.Events() {
			check.Equal(t, "the request ID in a call's context", ctx.Value(requestID{}), "req-7")
			if ctx.Err() == nil {
				check.Fail(t, "a call's context after "+what, "it is canceled", "it is still active")
			}
		}
		time.Sleep(2 * time.Minute)
		turns.NoLeaks(t, "after "+what)
	})
}

func sleep(d time.Duration) helper {
	return func(ctx context.Context, _ ...Call) (string, error) { return "", Sleep(ctx, d) }
}

// retry uses the next call for each attempt, and repeats the last one.
func retry(policy Policy) helper {
	return func(ctx context.Context, calls ...Call) (string, error) {
		var attempts atomic.Int32
		return Retry(ctx, policy, func(ctx context.Context) (string, error) {
			return calls[min(int(attempts.Add(1)), len(calls))-1](ctx)
		})
	}
}
