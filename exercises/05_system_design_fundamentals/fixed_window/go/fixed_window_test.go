package ratelimit_test

import (
	"fmt"
	"slices"
	"testing"

	. "exercises/05_system_design_fundamentals/fixed_window/go"
	"kit/check"
)

// send compares a new limiter with a model that remembers every window.
func send(t *testing.T, limit int, length int64, times ...int64) {
	t.Helper()
	var history check.History
	history.Add("Limiter{Limit: %d, Length: %d}", limit, length)
	defer history.ReportPanic(t)
	limiter, requests := &Limiter{Limit: limit, Length: length}, map[int64]int{}
	for _, now := range times {
		start := now - now%length
		requests[start]++
		what := history.Add("Allow(%d)", now)
		why := fmt.Sprintf("request %d in the window that starts at %d: ", requests[start], start)
		check.Equal(t, why+what, limiter.Allow(now), requests[start] <= limit)
	}
}

func TestRejectsRequestsOverTheLimit(t *testing.T) {
	send(t, 2, 60, 0, 0, 1, 59)
}

func TestANewWindowResetsTheCount(t *testing.T) {
	send(t, 2, 60, 50, 55, 59, 60, 61, 119, 120)
}

func TestUnusedQuotaDoesNotCarryOver(t *testing.T) {
	send(t, 2, 60, 0, 600, 601, 602)
}

func TestALimitOfZeroRejectsEverything(t *testing.T) {
	send(t, 0, 60, 0, 60)
}

func TestRandomRequests(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		times := []int64{check.Pick[int64](rng, 0, 1_700_000_000, 1<<32-5)}
		for i := range size {
			times = append(times, times[i]+check.Pick[int64](rng, 0, 0, 1, 1, 3, 25))
		}
		send(t, rng.IntN(5), 1+rng.Int64N(10), times...)
	}
}

func TestABurstAtABoundaryGetsTwiceTheLimit(t *testing.T) {
	send(t, 300, 60, slices.Concat(slices.Repeat([]int64{59}, 300), slices.Repeat([]int64{60}, 301))...)
}
