package ratelimit

// A Limiter limits one customer's requests.
type Limiter struct {
	Limit  int   // The requests per window, which may be 0.
	Length int64 // The seconds per window, at least 1.

	window  int64 // The window that allowed belongs to.
	allowed int   // The number of requests allowed so far in that window.
}

// Allow reports whether a request may proceed. now is a Unix time in seconds, and never goes backward.
func (l *Limiter) Allow(now int64) bool {
	if window := now / l.Length; window != l.window {
		l.window, l.allowed = window, 0
	}
	if l.allowed >= l.Limit {
		return false
	}
	l.allowed++
	return true
}
