package breaker

import (
	"context"
	"errors"
	"sync"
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
	config Config

	mu         sync.Mutex
	generation int           // Incremented whenever the breaker opens, reopens or closes.
	outcomes   []outcome     // The sliding window, oldest first.
	failures   int           // How many of the outcomes are failures.
	pause      time.Duration // Zero while the breaker is closed.
	retryAt    time.Time
	trials     int // The trial calls in flight.
}

// New returns a closed breaker.
func New(config Config) *Breaker {
	return &Breaker{config: config}
}

// Do runs call once and returns its error, unless the breaker rejects it.
//
//   - nil is a success.
//   - An error that is or wraps context.Canceled is neither a success nor a failure.
//   - Any other error is a failure.
//   - A panic is also a failure, and it propagates to Do's caller.
func (b *Breaker) Do(call func() error) error {
	generation, err := b.admit()
	if err != nil {
		return err
	}

	// If call panics, err keeps this value, so the deferred function records a failure.
	err = errPanicked
	defer func() { b.record(generation, err) }()

	err = call()
	return err
}

var errPanicked = errors.New("the call panicked")

type outcome struct {
	at     time.Time
	failed bool
}

func (b *Breaker) isClosed() bool {
	return b.pause == 0
}

// admit decides whether a call may run, and returns the generation that it belongs to.
func (b *Breaker) admit() (generation int, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()

	if !b.isClosed() {
		if time.Now().Before(b.retryAt) {
			return 0, &OpenError{RetryAt: b.retryAt}
		}

		// The pause is over, so the breaker is half-open.
		if b.trials == b.config.Trials {
			return 0, ErrBusy
		}
		b.trials++
	}
	return b.generation, nil
}

func (b *Breaker) record(generation int, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()

	// Ignore a stale call. Otherwise, a slow success from before the outage could close the breaker.
	if generation != b.generation {
		return
	}

	switch {
	case errors.Is(err, context.Canceled):
		// The caller gave up, which says nothing about the dependency. A trial only frees its slot.
		if !b.isClosed() {
			b.trials--
		}
	case b.isClosed():
		b.count(err != nil)
	case err == nil: // A successful trial closes the breaker.
		b.transition(0)
	default: // A failed trial reopens it, with exponential backoff.
		b.transition(min(2*b.pause, b.config.MaxPause))
	}
}

// count adds an outcome to the sliding window, and opens the breaker if too many calls have failed.
func (b *Breaker) count(failed bool) {
	for len(b.outcomes) > 0 && time.Since(b.outcomes[0].at) >= b.config.Window {
		if b.outcomes[0].failed {
			b.failures--
		}
		b.outcomes = b.outcomes[1:]
	}

	b.outcomes = append(b.outcomes, outcome{at: time.Now(), failed: failed})
	if failed {
		b.failures++
	}

	calls := len(b.outcomes)
	tooManyFailures := 100*b.failures >= b.config.Percent*calls
	if calls >= b.config.MinCalls && tooManyFailures {
		b.transition(b.config.Pause)
	}
}

// transition opens the breaker, or closes it if pause is zero.
func (b *Breaker) transition(pause time.Duration) {
	b.generation++
	b.pause = pause
	b.retryAt = time.Now().Add(pause)

	b.outcomes = nil
	b.failures = 0
	b.trials = 0
}
