package main

import (
	"context"
	"strings"
	"sync"
	"time"
)

// LoginLimiter slows down password guessing with a fixed-window rate limit for each email.
type LoginLimiter struct {
	limit        int64
	windowLength time.Duration

	mu      sync.Mutex
	windows map[string]loginWindow // The keys are lowercase emails.
}

type loginWindow struct {
	ends     time.Time
	failures int64
}

func newLoginLimiter(limit int64, windowLength time.Duration) *LoginLimiter {
	return &LoginLimiter{limit: limit, windowLength: windowLength, windows: map[string]loginWindow{}}
}

// Check returns how long the client must wait, or 0 if it may try to log in.
func (l *LoginLimiter) Check(email string) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.retryAfter(l.windows[lowerASCII(email)])
}

// Record counts a failure, or clears the count after a success. It first repeats Check and returns
// that result, because concurrent guesses can all pass Check while their passwords are being hashed.
// A guess over the limit must not learn whether it was right.
func (l *LoginLimiter) Record(email string, succeeded bool) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	key := lowerASCII(email)
	window := l.windows[key]
	if wait := l.retryAfter(window); wait > 0 {
		return wait
	}
	if succeeded {
		delete(l.windows, key)
		return 0
	}
	if now := time.Now(); !now.Before(window.ends) {
		window = loginWindow{ends: now.Add(l.windowLength)}
	}
	window.failures++
	l.windows[key] = window
	return 0
}

func (l *LoginLimiter) retryAfter(window loginWindow) time.Duration {
	if window.failures < l.limit {
		return 0
	}
	return max(time.Until(window.ends), 0)
}

// Sweep removes expired windows until ctx is canceled, so that made-up emails can't fill the memory.
func (l *LoginLimiter) Sweep(ctx context.Context) {
	ticker := time.NewTicker(l.windowLength)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-ticker.C:
			l.mu.Lock()
			for key, window := range l.windows {
				if now.After(window.ends) {
					delete(l.windows, key)
				}
			}
			l.mu.Unlock()
		}
	}
}

// lowerASCII ignores case exactly as SQLite's NOCASE does. With strings.ToLower, the accounts
// "É@x" and "é@x" would share a count, and a login to one would clear the other's failures.
func lowerASCII(text string) string {
	return strings.Map(func(r rune) rune {
		if 'A' <= r && r <= 'Z' {
			return r - 'A' + 'a'
		}
		return r
	}, text)
}
