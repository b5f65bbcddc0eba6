package distinct_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/subarrays_with_k_distinct/go"
	"kit/check"
	"kit/problem"
)

var subarraysWithKDistinct = problem.Func("subarraysWithKDistinct", answer.UnderTest)

func TestCountsSubarrays(t *testing.T) {
	subarraysWithKDistinct.Call(t, []int{1, 2, 2, 3, 2}, 2).Returns(7)
	subarraysWithKDistinct.Call(t, []int{3, 1, 2}, 3).Returns(1)
}

func TestEqualSubarraysCountSeparately(t *testing.T) {
	subarraysWithKDistinct.Call(t, []int{1, 1, 1}, 1).Returns(6)
}

func TestTooFewDistinctValuesReturnZero(t *testing.T) {
	subarraysWithKDistinct.Call(t, []int{1, 2, 1}, 3).Returns(0)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		highest := min(size, 5)
		nums, k := problem.Ints(rng, size, 1, highest), 1+rng.IntN(highest)
		total := 0
		for start, end := range problem.Spans(size) {
			if len(slices.Compact(problem.Sorted(nums[start:end]))) == k {
				total++
			}
		}
		subarraysWithKDistinct.Call(t, nums, k).Returns(total)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 600, 100_000, "values") {
		half := size / 2
		twice := problem.Repeat(2, problem.Range(1, half+1)...)
		subarraysWithKDistinct.Large(t, twice, half).Returns((half + 1) * (half + 2) / 2)
		subarraysWithKDistinct.Large(t, problem.Repeat(half, 1, 2), 2).Returns(half * (2*half - 1))
		subarraysWithKDistinct.Large(t, problem.Range(1, size+1), half).Returns(size - half + 1)
		subarraysWithKDistinct.Large(t, problem.Repeat(size, size), 1).Returns(size * (size + 1) / 2)
	}
}
