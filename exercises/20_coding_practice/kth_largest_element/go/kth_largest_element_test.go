package kth_test

import (
	"testing"

	answer "exercises/20_coding_practice/kth_largest_element/go"
	"kit/check"
	"kit/problem"
)

var findKthLargest = problem.Func("findKthLargest", answer.UnderTest)

func TestCountsFromTheLargestValue(t *testing.T) {
	findKthLargest.Call(t, []int{-4, 10_000, -10_000}, 1).Returns(10_000)
	findKthLargest.Call(t, []int{-4, 10_000, -10_000}, 3).Returns(-10_000)
}

func TestDuplicatesCountSeparately(t *testing.T) {
	findKthLargest.Call(t, []int{4, 9, 1, 9, 6}, 3).Returns(6)
}

func TestMatchesSortingOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		nums, k := problem.Ints(rng, size, -8, 8), 1+rng.IntN(size)
		findKthLargest.Call(t, nums, k).Returns(problem.Sorted(nums)[size-k])
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	sorted := problem.Slice(250_000, func(i int) int { return i*2/25 - 10_000 })
	for _, nums := range [][]int{problem.Shuffled(problem.Rand(), sorted), sorted, problem.Reversed(sorted)} {
		findKthLargest.Large(t, nums, 120_000).Returns(sorted[130_000])
	}
	findKthLargest.Large(t, append(problem.Repeat(249_998, 7), 1, 9), 125_000).Returns(7)
}
