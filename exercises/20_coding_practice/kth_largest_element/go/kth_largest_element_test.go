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
	for rng, size := range problem.Growth(t, problem.NLogN, 1_000, 128_000, "values") {
		sorted := problem.Slice(size, func(i int) int { return i*20_000/size - 10_000 })
		k := size * 12 / 25
		for _, nums := range [][]int{problem.Shuffled(rng, sorted), sorted, problem.Reversed(sorted)} {
			findKthLargest.Large(t, nums, k).Returns(sorted[size-k])
		}
		findKthLargest.Large(t, append(problem.Repeat(size-2, 7), 1, 9), size/2).Returns(7)
	}
}
