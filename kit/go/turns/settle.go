package turns

import (
	"context"
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"
)

const quietTurns = 12

// Settle waits until every other goroutine has exited or is blocked, even if it is on a mutex. The
// clock doesn't advance. Only the scenario's own goroutine may call it.
func Settle() { settle() }

func settle() snapshot {
	for {
		// A snapshot is expensive, so first wait until it is likely to be the last one.
		yieldUntilQuiet(quietTurns)
		now := takeSnapshot()
		if !now.understood {
			settleWithoutSnapshots()
		} else if !now.idle {
			continue
		}
		haltIfEndless()
		return now
	}
}

// settleWithoutSnapshots gives every runnable goroutine far more turns than it needs. The garbage
// collector is paused because it could suspend one of them for all of those turns.
func settleWithoutSnapshots() {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	yieldUntilQuiet(5000)
}

// yieldUntilQuiet returns once the answer has been inactive for that many turns in a row.
func yieldUntilQuiet(turns int) {
	for quiet := 0; quiet < turns; quiet++ {
		before := activity()
		runtime.Gosched()
		if activity() != before {
			quiet = 0
		}
	}
}

// Advance moves the clock forward by d, and then settles.
func Advance(d time.Duration) {
	time.Sleep(d)
	Settle()
}

// Stall settles, and lets 90 seconds pass, which exposes a timeout that the statement doesn't allow. It
// does without that if a goroutine is waiting for a lock, so the statement needs no rule about locks.
func Stall() {
	if now := settle(); now.understood && !slices.ContainsFunc(now.bubble, goroutine.waitsForLock) {
		time.Sleep(90 * time.Second)
	}
}

// Sleep waits for d, or returns ctx's error as soon as it is canceled. Use it for a fake's latency.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err()
}

// NoLeaks settles, and fails if a goroutine that the answer started still exists. [Explore] checks
// that at the end anyway, but when explains the situation, as in "after Close".
func NoLeaks(t *testing.T, when string) {
	t.Helper()
	now := settle()
	if leaked := filter(now.bubble, goroutine.startedByAnswer); len(leaked) > 0 {
		t.Fatalf("goroutine leak %s%s", when, now.describe(leaked))
	}
}

// Goroutines settles, and counts the live goroutines that the answer started. It returns 0 if the
// stack dump has an unknown format, so only compare it with an upper bound.
func Goroutines() int { return len(filter(settle().bubble, goroutine.startedByAnswer)) }
