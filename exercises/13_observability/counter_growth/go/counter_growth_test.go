package counter_test

import (
	"testing"

	. "exercises/13_observability/counter_growth/go"
	"kit/check"
)

func checkGrowth(t *testing.T, samples []float64, expected float64) {
	what := "Growth(" + check.Show(samples) + ")"
	defer check.ReportPanic(t, what)
	increase, ok := Growth(samples)
	check.Equal(t, "ok from "+what, ok, len(samples) >= 2)
	if ok {
		check.Equal(t, what, increase, expected)
	}
}

func TestACounterWithoutRestarts(t *testing.T) {
	checkGrowth(t, []float64{130, 160, 200}, 70)
	checkGrowth(t, []float64{5, 5}, 0)
	checkGrowth(t, []float64{1e12, 1e12 + 0.5}, 0.5)
}

func TestADecreaseIsARestart(t *testing.T) {
	checkGrowth(t, []float64{130, 160, 10, 40}, 70)
	checkGrowth(t, []float64{100, 99, 98, 0}, 197)
	checkGrowth(t, []float64{1e12, 1e12 - 0.5}, 1e12-0.5)
}

func TestTinyChangesCount(t *testing.T) {
	const unit = 1.0 / (1 << 60) // With a power of two, the sums are exact in any order.
	checkGrowth(t, []float64{2 * unit, 3 * unit}, unit)
	checkGrowth(t, []float64{3 * unit, 2 * unit}, 2*unit)
}

func TestFewerThanTwoSamples(t *testing.T) {
	checkGrowth(t, []float64{7}, 0)
	checkGrowth(t, nil, 0)
}

func TestMatchesTheModelOnRandomCounters(t *testing.T) {
	for rng, size := range check.Cases(200, 20) {
		samples, total := []float64{float64(rng.IntN(20))}, 0.0
		for i := range size {
			value, counted := samples[i], float64(rng.IntN(20))/4
			if counted < value && rng.IntN(3) == 0 {
				value = 0
			}
			samples, total = append(samples, value+counted), total+counted
		}
		checkGrowth(t, samples, total)
	}
}
