package main

import (
	"sync"
	"time"
)

// With the zero breakerConfig, the breaker never opens.
type breakerConfig struct {
	Failures int    `json:"failures"`
	Open     millis `json:"open_ms"`
}

type breaker struct {
	config     breakerConfig
	mu         sync.Mutex
	failures   int
	openUntil  time.Time // zero while it's closed
	hasTrial   bool
	generation int // how often it has opened
}

// admit returns the generation, which the caller must pass to record.
func (b *breaker) admit() (generation int, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.openUntil.IsZero() {
		if b.hasTrial || time.Now().Before(b.openUntil) {
			return 0, false
		}
		b.hasTrial = true
	}
	return b.generation, true
}

// record ends a request. Its last attempt is nil if it has no result.
func (b *breaker) record(generation int, last *attempt) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if generation != b.generation || b.config.Failures == 0 {
		return
	}
	b.hasTrial = false
	if last == nil {
		return
	}
	if last.status < 500 {
		b.failures, b.openUntil = 0, time.Time{}
		return
	}
	// Only a success resets the count, so a failed trial reopens the breaker.
	b.failures++
	if b.failures >= b.config.Failures {
		b.openUntil = time.Now().Add(b.config.Open.duration())
		b.generation++
	}
}
