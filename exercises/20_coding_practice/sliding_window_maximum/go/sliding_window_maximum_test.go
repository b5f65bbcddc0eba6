package window_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/sliding_window_maximum/go"
	"kit/check"
	"kit/problem"
)

var maxSlidingWindow = problem.Func("maxSlidingWindow", answer.UnderTest)

func TestReturnsTheMaximumOfEachWindow(t *testing.T) {
	maxSlidingWindow.Call(t, []int{8, 3, 5, 4, 1, 6}, 3).Returns([]int{8, 5, 5, 6})
	maxSlidingWindow.Call(t, []int{-100_000, -100_000, 100_000}, 2).Returns([]int{-100_000, 100_000})
}

func TestHandlesTheSmallestAndLargestWindows(t *testing.T) {
	maxSlidingWindow.Call(t, []int{-1, -3, -2}, 1).Returns([]int{-1, -3, -2})
	maxSlidingWindow.Call(t, []int{-1, -3, -2}, 3).Returns([]int{-1})
}

func TestMaximumMayRepeat(t *testing.T) {
	maxSlidingWindow.Call(t, []int{5, 5, 1, 1}, 2).Returns([]int{5, 5, 1})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(500, 20) {
		nums, k := problem.Ints(rng, size, -4, 4), 1+rng.IntN(size)
		maximums := problem.Slice(size-k+1, func(i int) int { return slices.Max(nums[i : i+k]) })
		maxSlidingWindow.Call(t, nums, k).Returns(maximums)
	}
}

func TestLargeWindowsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 128_000, "values") {
		k := size / 2
		rising := problem.Range(-k, size-k)
		falling, equal := problem.Reversed(rising), problem.Repeat(size, 7)

		maxSlidingWindow.Large(t, falling, k).Returns(falling[:size-k+1])
		maxSlidingWindow.Large(t, rising, k).Returns(rising[k-1:])
		maxSlidingWindow.Large(t, equal, k).Returns(equal[k-1:])
	}
}
