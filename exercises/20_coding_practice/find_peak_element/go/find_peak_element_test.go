package peak_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/find_peak_element/go"
	"kit/check"
	"kit/problem"
)

var findPeakElement = problem.Func("findPeakElement", answer.UnderTest)

func findsAnyPeak(t *testing.T, nums []int) {
	t.Helper()
	var peaks []int
	for i, value := range nums {
		if value == slices.Max(nums[max(i-1, 0):min(i+2, len(nums))]) {
			peaks = append(peaks, i)
		}
	}
	findPeakElement.Call(t, nums).Satisfies("one of "+check.Show(peaks), func(index int) bool {
		return slices.Contains(peaks, index)
	})
}

func TestFindsAnInnerPeak(t *testing.T) {
	findPeakElement.Call(t, []int{1, 5, 2}).Returns(1)
	findsAnyPeak(t, []int{1, 5, 2, 4, 3})
}

func TestSingleElementIsAPeak(t *testing.T) {
	findPeakElement.Call(t, []int{math.MinInt32}).Returns(0)
}

func TestPeakMayBeAtEitherEnd(t *testing.T) {
	findPeakElement.Call(t, []int{-1, -2, -3}).Returns(0)
	findPeakElement.Call(t, []int{math.MinInt32, math.MaxInt32}).Returns(1)
}

func TestFindsAPeakInEveryShortSlice(t *testing.T) {
	for _, nums := range problem.AllSlices(7, -1, 0, 1) {
		if slices.Equal(nums, slices.Compact(slices.Clone(nums))) {
			findsAnyPeak(t, nums)
		}
	}
}

func TestFindsAPeakInRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 24) {
		findsAnyPeak(t, problem.Distinct(rng, size, -15, 15))
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 1_000, 1_000_000, "values") {
		for _, peak := range []int{0, size / 3, size / 9 * 7, size - 1} {
			nums := problem.Slice(size, func(i int) int { return min(i-peak, peak-i) })
			findPeakElement.Large(t, nums).Times(5_000).Returns(peak)
		}
	}
}
