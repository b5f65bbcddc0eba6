package subarray_test

import (
	"testing"

	answer "exercises/20_coding_practice/minimum_size_subarray_sum/go"
	"kit/check"
	"kit/problem"
)

var minSubArrayLen = problem.Func("minSubArrayLen", answer.UnderTest)

func TestFindsTheShortestSubarray(t *testing.T) {
	minSubArrayLen.Call(t, 8, []int{2, 1, 5, 4, 1}).Returns(2)
	minSubArrayLen.Call(t, 8, []int{1, 1, 1, 9}).Returns(1)
}

func TestSumMayEqualTheTarget(t *testing.T) {
	minSubArrayLen.Call(t, 6, []int{1, 2, 3}).Returns(3)
}

func TestReturnsZeroIfTheTotalIsTooSmall(t *testing.T) {
	minSubArrayLen.Call(t, 7, []int{1, 2, 3}).Returns(0)
	minSubArrayLen.Call(t, 1_000_000_000, []int{10_000}).Returns(0)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		target, nums := 1+rng.IntN(30), problem.Ints(rng, size, 1, 9)
		shortest := 0
		for start, end := range problem.Spans(size) {
			if problem.Sum(nums[start:end]) >= target {
				shortest = end - start
				break
			}
		}
		minSubArrayLen.Call(t, target, nums).Returns(shortest)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		pairs := size / 4
		minSubArrayLen.Large(t, 19_999*pairs+1, problem.Repeat(2*pairs, 9_999, 10_000)).Returns(2*pairs + 1)
		minSubArrayLen.Large(t, size+1, problem.Repeat(size, 1)).Returns(0)
	}
}

func TestSubarrayMayBeTheWholeOfALargeSlice(t *testing.T) {
	minSubArrayLen.Large(t, 900_000_000, problem.Repeat(150_000, 6_000)).Returns(150_000)
}
