// # Fixed-window rate limiter
//
// A customer is allowed 100 requests per minute. The simplest way to enforce that is a counter that
// resets every minute. Implement `Allow`, which is called for every request.
//
// 1. Time is divided into windows of `Length` seconds, starting at 0, `Length`, 2 x `Length`, and
//    so on.
// 2. In each window, the first `Limit` requests are allowed and the rest are rejected.
// 3. Nothing carries over to the next window, neither unused quota nor rejected requests.
//
// Example with a limit of 2 and a length of 60: the requests at 50 and 55 are allowed, and the
// request at 59 is rejected. The request at 60 is allowed, because a new window has started.
//
// Before you start: what number can you compute that is the same for every second from 120 to 179?
//
// How it's tested: one goroutine sends requests around a window boundary, after a long idle period
// and at random. The last test demonstrates this algorithm's weakness.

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
	panic("step 1: which window is this, and has it reached the limit?")
}
