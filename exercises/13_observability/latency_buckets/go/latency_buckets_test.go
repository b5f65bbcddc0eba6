package histogram_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	. "exercises/13_observability/latency_buckets/go"
	"kit/check"
)

func checkBuckets(t *testing.T, bounds, seconds []float64, expected ...int) {
	what := fmt.Sprintf("Buckets(%s, %s)", check.Show(bounds), check.Show(seconds))
	defer check.ReportPanic(t, what)
	check.Equal(t, what, Buckets(bounds, seconds), expected)
}

func TestBucketsAreCumulative(t *testing.T) {
	checkBuckets(t, []float64{0.1, 0.5}, []float64{0.3, 0.05}, 1, 2, 2)
	checkBuckets(t, []float64{0.1, 0.5, 1}, []float64{0.05, 0.1, 0.3, 0.7, 2}, 2, 3, 4, 5)
}

func TestABoundIsInclusive(t *testing.T) {
	checkBuckets(t, []float64{0.5}, []float64{0.5}, 1, 1)
	checkBuckets(t, []float64{0.5}, []float64{math.Nextafter(0.5, 0), math.Nextafter(0.5, 1)}, 1, 2)
}

func TestTheLastBucketCountsEverything(t *testing.T) {
	checkBuckets(t, []float64{1}, []float64{7, math.Inf(1)}, 0, 2)
	checkBuckets(t, nil, []float64{1, 2}, 2)
	checkBuckets(t, []float64{1, 2}, nil, 0, 0, 0)
	checkBuckets(t, nil, nil, 0)
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(200, 20) {
		var bounds, seconds []float64
		var expected []int
		for i := range size {
			value := float64(i-1) / 4
			for range rng.IntN(3) {
				seconds = slices.Insert(seconds, rng.IntN(len(seconds)+1), value)
			}
			if rng.IntN(2) == 0 {
				bounds, expected = append(bounds, value), append(expected, len(seconds))
			}
		}
		checkBuckets(t, bounds, seconds, append(expected, len(seconds))...)
	}
}
