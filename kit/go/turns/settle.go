package turns

import (
	"context"
	"runtime"
	"runtime/debug"
	"testing"
	"time"
)

// Settle waits until every other goroutine has exited or is blocked, even if it is on a mutex. The
// clock doesn't advance. Only the scenario's own goroutine may call it.
func Settle() { settle() }

func settle() snapshot {
	for {
		// A snapshot is expensive, so first outwait the longest pause in Yield.
		yieldUntilQuiet(80)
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

// yieldUntilQuiet returns once the answer has executed no statement for that many turns in a row.
func yieldUntilQuiet(turns int) {
	for quiet := 0; quiet < turns; quiet++ {
		before := steps()
		runtime.Gosched()
		if steps() != before {
			quiet = 0
		}
	}
}

// Advance moves the clock forward by d, and then settles.
func Advance(d time.Duration) {
	time.Sleep(d)
	Settle()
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
	if leaked := filter(settle().bubble, goroutine.startedByAnswer); len(leaked) > 0 {
		t.Fatalf("goroutine leak %s%s", when, describe(leaked))
	}
}

// Goroutines settles, and counts the live goroutines that the answer started. It returns 0 if the
// stack dump has an unknown format, so only compare it with an upper bound.
func Goroutines() int { return len(filter(settle().bubble, goroutine.startedByAnswer)) }
