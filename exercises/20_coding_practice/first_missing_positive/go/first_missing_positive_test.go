package missing_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/first_missing_positive/go"
	"kit/check"
	"kit/problem"
)

var firstMissingPositive = problem.Func("firstMissingPositive", answer.UnderTest)

func TestFindsTheFirstGap(t *testing.T) {
	firstMissingPositive.Call(t, []int{4, 1, -3, 2}).Returns(3)
	firstMissingPositive.Call(t, []int{2, 3}).Returns(1)
}

func TestWithoutAGapReturnsTheNextNumber(t *testing.T) {
	firstMissingPositive.Call(t, []int{1}).Returns(2)
	firstMissingPositive.Call(t, []int{3, 1, 2}).Returns(4)
}

func TestIgnoresValuesOutOfRange(t *testing.T) {
	firstMissingPositive.Call(t, []int{0}).Returns(1)
	firstMissingPositive.Call(t, []int{math.MaxInt32, math.MinInt32, 1, -2}).Returns(2)
	firstMissingPositive.Call(t, []int{1<<16 + 1, 1<<8 + 1}).Returns(1)
}

func TestValuesMayRepeat(t *testing.T) {
	firstMissingPositive.Call(t, []int{2, 2, 1, 1}).Returns(3)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(600, 12) {
		nums := problem.Distinct(rng, size, 1, size)
		for range rng.IntN(size + 1) {
			nums[rng.IntN(size)] = rng.IntN(size+5) - 2
		}
		missing := 1
		for slices.Contains(nums, missing) {
			missing++
		}
		firstMissingPositive.Call(t, nums).Returns(missing)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		firstMissingPositive.Large(t, append(problem.Range(2, size+1), 1)).Returns(size + 1)

		descending := problem.Reversed(problem.Range(1, size/2+1))
		firstMissingPositive.Large(t, problem.Repeat(2, descending...)).Returns(size/2 + 1)
	}
}

func TestFindsTheLargestPossibleResult(t *testing.T) {
	firstMissingPositive.Large(t, problem.Reversed(problem.Range(1, 150_001))).Returns(150_001)
}
