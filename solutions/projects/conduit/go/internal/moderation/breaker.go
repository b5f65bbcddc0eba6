package moderation

import (
	"errors"
	"sync"
	"time"
)

var errBreakerOpen = errors.New("the circuit breaker is open")

type breakerState int

const (
	closed breakerState = iota
	open
	halfOpen
)

// breaker is a circuit breaker. Its mutex is never held during a call.
type breaker struct {
	threshold int64
	cooldown  time.Duration

	mu       sync.Mutex
	state    breakerState
	failures int64
	openedAt time.Time
	// generation counts how often the breaker has opened, which identifies late outcomes.
	generation uint64
}

// call runs fn and records its outcome, unless the breaker is open.
func (b *breaker) call(fn func() error) error {
	generation, ok := b.admit()
	if !ok {
		return errBreakerOpen
	}
	// This is deferred so that even a probe that panics ends the half-open state.
	succeeded := false
	defer func() { b.record(generation, succeeded) }()
	err := fn()
	succeeded = err == nil
	return err
}

func (b *breaker) admit() (generation uint64, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.state == open && time.Since(b.openedAt) >= b.cooldown {
		b.state = halfOpen
		return b.generation, true
	}
	return b.generation, b.state == closed
}

func (b *breaker) record(generation uint64, succeeded bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if generation != b.generation {
		return
	}
	if succeeded {
		b.state, b.failures = closed, 0
		return
	}
	// Only a success resets the count, so a failed probe opens the breaker again.
	b.failures++
	if b.failures >= b.threshold {
		b.state, b.openedAt = open, time.Now()
		b.generation++
	}
}
