package bucket

import (
	"math"
	"sync"
	"time"
)

// Never is the wait for a request that can't ever succeed.
const Never time.Duration = math.MaxInt64

// A Bucket limits the rate of one client.
type Bucket struct {
	capacity int64 // In nanotokens, like level.
	perSec   int64 // Also the number of nanotokens per nanosecond.
	now      func() time.Time

	mu     sync.Mutex
	level  int64
	latest time.Time
}

// New returns a bucket that reads the time by calling now.
func New(capacity, perSec int64, now func() time.Time) *Bucket {
	return &Bucket{capacity: capacity * nano, perSec: perSec, now: now, level: capacity * nano, latest: now()}
}

// Take returns 0 and true if it removed n tokens. It never waits for them.
func (b *Bucket) Take(n int64) (retryAfter time.Duration, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.now()
	if now.After(b.latest) {
		b.refill(now.Sub(b.latest))
		b.latest = now
	}
	switch needed := n * nano; {
	case needed <= b.level:
		b.level -= needed
		return 0, true
	case needed > b.capacity || b.perSec == 0:
		return Never, false
	default:
		return b.latest.Sub(now) + b.timeToReach(needed), false
	}
}

const nano = 1_000_000_000

func (b *Bucket) refill(elapsed time.Duration) {
	if b.perSec > 0 {
		// Limit the time first, so that the product can't overflow.
		elapsed = min(elapsed, b.timeToReach(b.capacity))
		b.level = min(b.capacity, b.level+int64(elapsed)*b.perSec)
	}
}

func (b *Bucket) timeToReach(level int64) time.Duration {
	return time.Duration((level - b.level + b.perSec - 1) / b.perSec)
}
