package subarrays_test

import (
	"testing"

	answer "exercises/20_coding_practice/subarray_sum_equals_k/go"
	"kit/check"
	"kit/problem"
)

var subarraySum = problem.Func("subarraySum", answer.UnderTest)

func TestSubarraysMayOverlap(t *testing.T) {
	subarraySum.Call(t, []int{3, -2, 2, 3}, 3).Returns(4)
	subarraySum.Call(t, []int{0, 0, 0}, 0).Returns(6)
}

func TestSubarrayMayBeTheWholeSlice(t *testing.T) {
	subarraySum.Call(t, []int{-1, -2}, -3).Returns(1)
}

func TestEmptySubarrayDoesNotCount(t *testing.T) {
	subarraySum.Call(t, []int{1}, 0).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		nums, k, count := problem.Ints(rng, size, -3, 3), rng.IntN(9)-4, 0
		for end := range size + 1 {
			for start := range end {
				if problem.Sum(nums[start:end]) == k {
					count++
				}
			}
		}
		subarraySum.Call(t, nums, k).Returns(count)
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		length := size / 16
		subarraySum.Large(t, problem.Repeat(size, 1_000), 1_000*length).Returns(size - length + 1)
		subarraySum.Large(t, problem.Repeat(size, 0), 0).Returns(size * (size + 1) / 2)
	}
}
