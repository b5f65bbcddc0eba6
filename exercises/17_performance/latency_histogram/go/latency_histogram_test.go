package hdr_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "exercises/17_performance/latency_histogram/go"
	"kit/check"
)

const day = 24 * time.Hour

var usual = []int{0, 1, 250, 500, 501, 750, 900, 990, 999, 1000}

func TestAnEmptyHistogramHasNoPercentiles(t *testing.T) {
	checkValues(t, nil, usual...)
}

func TestTheRankIsRoundedUp(t *testing.T) {
	checkValues(t, []time.Duration{30, 10, 20, 20}, usual...)
	var values []time.Duration
	var percentiles []int
	for i := range 100 {
		values, percentiles = append(values, time.Duration(i)), append(percentiles, 10*i, 10*i+1)
	}
	checkValues(t, values, percentiles...)
}

func TestNoResultExceedsTheLargestValue(t *testing.T) {
	for _, value := range []time.Duration{5000, 0, time.Second, day} {
		checkValues(t, []time.Duration{value, value}, usual...)
	}
}

func TestTheErrorIsAtMostOnePercentAtEveryScale(t *testing.T) {
	for value := time.Duration(0); value < day; value += 1 + value/10*min(1, value/300) {
		checkValues(t, []time.Duration{value, value + value/100 + 1, day}, 300, 600)
	}
	for power := time.Duration(1); power < day; power *= 2 {
		checkValues(t, []time.Duration{power - 1, power, power + 1, day}, 250, 500, 750)
	}
}

func TestMatchesASortedSliceWhileValuesArrive(t *testing.T) {
	for rng, size := range check.Cases(30, 30) {
		h, values := New(), randomValues(rng, size)
		for i, value := range values {
			h.Record(value)
			checkHolds(t, "recording "+check.Show(values[:i+1]), h, values[:i+1], 500, rng.IntN(1001))
		}
	}
}

func TestMergingIsTheSameAsRecording(t *testing.T) {
	for rng, size := range check.Cases(60, 30) {
		values := randomValues(rng, size-1)
		for _, value := range values[:len(values)/2] {
			values = append(values, value-value/2000)
		}
		cut := rng.IntN(len(values) + 1)
		h, direct := recorded(t, values[:cut]...), recorded(t, values...)
		after := fmt.Sprintf("merging %s into %s", check.Show(values[cut:]), check.Show(values[:cut]))
		func() {
			defer check.ReportPanic(t, after)
			h.Percentile(500)
			h.Merge(recorded(t, values[cut:]...))
		}()
		checkHolds(t, after, h, values, usual...)
		for _, p := range usual {
			actual, _ := h.Percentile(p)
			expected, _ := direct.Percentile(p)
			what := fmt.Sprintf("Percentile(%d), compared with recording all the values, after %s", p, after)
			check.Equal(t, what, actual, expected)
		}
	}
}

func TestMergedHistogramsStayIndependent(t *testing.T) {
	for _, own := range [][]time.Duration{nil, {5}} {
		a, b := recorded(t, own...), recorded(t, 20, 30, time.Hour)
		a.Merge(b)
		a.Record(20)
		b.Record(10)
		after := "a has " + check.Show(own) + ", b has [20ns, 30ns, 1h], a.Merge(b), a.Record(20), b.Record(10)"
		checkHolds(t, after+", called on a", a, append(own, 20, 20, 30, time.Hour), usual...)
		checkHolds(t, after+", called on b", b, []time.Duration{10, 20, 30, time.Hour}, usual...)
	}
}

func TestCorrectionBackfillsTheMissedRequests(t *testing.T) {
	checkCorrected := func(interval time.Duration, values ...time.Duration) {
		h, what := New(), fmt.Sprintf("RecordCorrected(%d, %d)", values[0], interval)
		defer check.ReportPanic(t, what)
		h.RecordCorrected(values[0], interval)
		checkHolds(t, what, h, values, usual...)
	}
	checkCorrected(10, 35, 25, 15)
	checkCorrected(10, 30, 20, 10)
	checkCorrected(10, 20, 10)
	checkCorrected(10, 19)
	checkCorrected(10, 3)
	checkCorrected(10, 0)
	checkCorrected(1, 2, 1)
	checkCorrected(0, 35)
}

func TestCorrectionRevealsAStall(t *testing.T) {
	const interval = 10 * time.Millisecond
	h := New()
	var values []time.Duration
	for i := range time.Duration(10_000) {
		h.RecordCorrected(time.Millisecond, interval)
		values = append(values, time.Millisecond, (i+1)*interval)
	}
	h.RecordCorrected(100*time.Second, interval)
	checkHolds(t, "10,000 values of 1ms and one of 100s, with an interval of 10ms", h, values, usual...)
}

func TestMemoryIsBoundedForAnyNumberOfValues(t *testing.T) {
	checkMemory := func(after string, build func() any) {
		if check.Retained(build) > 1<<20 {
			check.Fail(t, "the histogram's memory after "+after, "at most 1 MiB", "more than that")
		}
	}
	rng := rand.New(rand.NewPCG(1, 2))
	fill := func(count int, record func(*Histogram, time.Duration)) *Histogram {
		h := New()
		for _, value := range randomValues(rng, count) {
			record(h, value)
		}
		return h
	}
	checkMemory("300,000 values", func() any { return fill(300_000, (*Histogram).Record) })
	checkMemory("300 merges of 1,000 values", func() any {
		return fill(300, func(h *Histogram, _ time.Duration) { h.Merge(fill(1000, (*Histogram).Record)) })
	})

	// Merging back and forth multiplies the counts, which is only safe now that memory is known to be bounded.
	a, b := recorded(t, 10, 20), recorded(t, 10, 20)
	for countA, countB := int64(2), int64(2); countB < 1e11; {
		a.Merge(b)
		a, b, countA, countB = b, a, countB, countA+countB
		after := fmt.Sprintf(" after merges that add up to %d values each of 10ns and 20ns", countB/2)
		check.Equal(t, "Count"+after, b.Count(), countB)
		for i, expected := range []time.Duration{10, 20} {
			actual, _ := b.Percentile(500 + i)
			check.Equal(t, fmt.Sprintf("Percentile(%d)%s", 500+i, after), actual, expected)
		}
	}
}

func recorded(t *testing.T, values ...time.Duration) *Histogram {
	defer check.ReportPanic(t, "recording "+check.Show(values))
	h := New()
	for _, value := range values {
		h.Record(value)
	}
	return h
}

// checkHolds checks that h summarizes these values after the calls that after describes.
func checkHolds(t *testing.T, after string, h *Histogram, values []time.Duration, percentiles ...int) {
	defer check.ReportPanic(t, "Count or Percentile after "+after)
	check.Equal(t, "Count after "+after, h.Count(), int64(len(values)))
	sorted := slices.Sorted(slices.Values(values))
	for _, p := range percentiles {
		what := fmt.Sprintf("Percentile(%d) after %s", p, after)
		actual, ok := h.Percentile(p)
		if check.Equal(t, "ok from "+what, ok, len(values) > 0); !ok {
			continue
		}
		rank := max(1, (len(values)*p+999)/1000)
		low := sorted[rank-1]
		if high := min(low+low/100, sorted[len(sorted)-1]); actual < low || actual > high {
			expected := fmt.Sprintf("from %v (rank %d of %d) to %v", low, rank, len(values), high)
			check.Fail(t, what, expected, actual.String())
		}
	}
}

func checkValues(t *testing.T, values []time.Duration, percentiles ...int) {
	checkHolds(t, "recording "+check.Show(values), recorded(t, values...), values, percentiles...)
}

func randomValues(rng *rand.Rand, count int) []time.Duration {
	values := make([]time.Duration, count)
	for i := range values {
		values[i] = time.Duration(rng.Int64N(int64(day)) >> rng.IntN(47))
	}
	return values
}
