package percentile_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "exercises/17_performance/nearest_rank/go"
	"kit/check"
)

const ms = time.Millisecond

func checkPercentile(t *testing.T, values []time.Duration, percent int, expected time.Duration) {
	what := fmt.Sprintf("Percentile(%s, %d) of %d values", check.Show(values), percent, len(values))
	defer check.ReportPanic(t, what)
	passed := slices.Clone(values)
	actual, ok := Percentile(passed, percent)
	check.Equal(t, "ok from "+what, ok, len(values) > 0)
	if ok {
		check.Equal(t, what, actual, expected)
	}
	check.Equal(t, "the caller's slice after "+what, passed, values)
}

func TestTheRankIsRoundedUp(t *testing.T) {
	values := []time.Duration{ms, ms, ms, ms, ms, 50 * ms, 40 * ms, 30 * ms, 20 * ms, 10 * ms}
	checkPercentile(t, values, 50, ms)
	checkPercentile(t, values, 51, 10*ms)
	checkPercentile(t, values, 95, 50*ms)
}

func TestZeroPercentAndNoValues(t *testing.T) {
	checkPercentile(t, []time.Duration{3 * ms, ms, 2 * ms}, 0, ms)
	for _, percent := range []int{50, 0, 100} {
		checkPercentile(t, nil, percent, 0)
	}
}

func TestEveryPercentageOf100Values(t *testing.T) {
	var values []time.Duration
	for value := ms; value <= 100*ms; value += ms {
		values = append(values, value)
	}
	for i, value := range values {
		checkPercentile(t, values, i+1, value)
	}
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(500, 150) {
		values, unit := make([]time.Duration, size), check.Pick(rng, ms, time.Nanosecond, time.Second)
		for i := range values {
			values[i] = time.Duration(rng.IntN(2*size)) * unit
		}
		percent, covered := rng.IntN(101), 1
		for covered*100 < percent*size {
			covered++
		}
		checkPercentile(t, values, percent, slices.Sorted(slices.Values(values))[covered-1])
	}
}
