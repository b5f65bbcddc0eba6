package moderation

import (
	"math/rand/v2"
	"time"
)

// backoff returns the delay after a failed attempt, which doubles each time. Its second half is
// random (jitter), so that requests that failed together don't retry together.
func backoff(base time.Duration, attempt int64) time.Duration {
	half := (base / 2) << (attempt - 1)
	return half + rand.N(half)
}
