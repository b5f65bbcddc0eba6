package main

import (
	"math"
	"net/http"
	"strconv"
	"sync"
	"time"
)

type rateLimit struct {
	Burst  float64 `json:"burst"`
	Refill millis  `json:"refill_ms"`
}

type bucket struct {
	tokens  float64
	updated time.Time
}

// A limiter has a token bucket for each user.
type limiter struct {
	config  *rateLimit // nil if there is no limit
	mu      sync.Mutex
	buckets map[string]bucket
}

// allow takes a token, or responds with 429.
func (l *limiter) allow(w http.ResponseWriter, user string) bool {
	if l.config == nil {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	now, refill, tokens := time.Now(), l.config.Refill.duration().Seconds(), l.config.Burst
	if b, ok := l.buckets[user]; ok {
		tokens = min(b.tokens+now.Sub(b.updated).Seconds()/refill, l.config.Burst)
	}
	if tokens < 1 {
		w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil((1-tokens)*refill))))
		w.WriteHeader(http.StatusTooManyRequests)
		return false
	}
	l.buckets[user] = bucket{tokens - 1, now}
	return true
}
