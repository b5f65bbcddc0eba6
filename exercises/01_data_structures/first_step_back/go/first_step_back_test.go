package timestamps_test

import (
	"math"
	"slices"
	"testing"

	. "exercises/01_data_structures/first_step_back/go"
	"kit/check"
)

func expect(t *testing.T, times []int64, expected int) {
	t.Helper()
	what := "FirstStepBack(" + check.Show(times) + ")"
	defer check.ReportPanic(t, what)
	input := slices.Clone(times)
	check.Equal(t, what, FirstStepBack(input), expected)
	check.Equal(t, "the slice after "+what, input, times)
}

func TestFindsTheFirstStepBack(t *testing.T) {
	expect(t, []int64{10, 12, 12, 11, 15, 14}, 3)
	expect(t, []int64{9, 8, 7}, 1)
	expect(t, []int64{1, 2, 3, 2}, 3)
}

func TestAnOrderedLogHasNoStepBack(t *testing.T) {
	expect(t, []int64{1, 2, 3}, -1)
	expect(t, []int64{7}, -1)
	expect(t, nil, -1)
}

func TestEqualTimestampsAreInOrder(t *testing.T) {
	expect(t, []int64{5, 5, 5}, -1)
}

func TestAnyNumberCanBeATimestamp(t *testing.T) {
	expect(t, []int64{-5, 0, -1}, 2)
	expect(t, []int64{1<<60 + 1, 1 << 60}, 1)
	expect(t, []int64{math.MinInt64, math.MaxInt64, -2}, 2)
}

func TestRandomLogs(t *testing.T) {
	for rng, size := range check.Cases(300, 8) {
		times, expected := []int64{}, -1
		for i := range size {
			times = append(times, int64(i+rng.IntN(4)))
			if expected < 0 && !slices.IsSorted(times) {
				expected = i
			}
		}
		expect(t, times, expected)
	}
}

func TestALongLogTakesOnePass(t *testing.T) {
	times := make([]int64, 1_000_000)
	for i := range len(times) - 1 {
		times[i] = int64(i)
	}
	what := "FirstStepBack([0, 1, 2, ..., 999998, 0])"
	defer check.ReportPanic(t, what)
	check.Equal(t, what, FirstStepBack(times), 999_999)
}
