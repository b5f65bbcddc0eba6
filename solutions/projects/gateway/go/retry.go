package main

import (
	"io"
	"slices"
	"sync"
)

const (
	maxBufferedBytes = 65536
	token            = 100 // The budget counts hundredths, which avoids rounding errors.
)

var idempotentMethods = []string{"GET", "HEAD", "OPTIONS", "PUT", "DELETE"}

// The zero retryConfig never retries.
type retryConfig struct {
	Attempts      int    `json:"attempts"`
	TryTimeout    millis `json:"try_timeout_ms"`
	BudgetPercent int    `json:"budget_percent"`
	BudgetMax     int    `json:"budget_max"`
}

type budget struct {
	config  retryConfig
	mu      sync.Mutex
	balance int
}

func (b *budget) deposit() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.balance = min(b.balance+b.config.BudgetPercent, b.config.BudgetMax*token)
}

func (b *budget) withdraw() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.balance < token {
		return false
	}
	b.balance -= token
	return true
}

func replayable(r *request) bool {
	return 0 <= r.ContentLength && r.ContentLength <= maxBufferedBytes
}

// bufferBody reads the body of a replayable request, and leaves any other unread.
func bufferBody(r *request) ([]byte, error) {
	if !replayable(r) {
		return nil, nil
	}
	return io.ReadAll(r.Body)
}

func retryable(r *request, a *attempt) bool {
	idempotent := r.Header["Idempotency-Key"] != nil || slices.Contains(idempotentMethods, r.Method)
	failed := 502 <= a.status && a.status <= 504
	return replayable(r) && failed && (idempotent || a.refused)
}
