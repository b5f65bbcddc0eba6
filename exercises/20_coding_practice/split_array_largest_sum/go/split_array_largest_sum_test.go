package split_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/split_array_largest_sum/go"
	"kit/check"
	"kit/problem"
)

var splitArray = problem.Func("splitArray", answer.UnderTest)

func TestMinimizesTheLargestSum(t *testing.T) {
	splitArray.Call(t, []int{4, 1, 6, 3, 5}, 2).Returns(11)
}

func TestOnePartTakesEverything(t *testing.T) {
	splitArray.Call(t, []int{4, 1, 6}, 1).Returns(11)
}

func TestAnElementCannotBeDivided(t *testing.T) {
	splitArray.Call(t, []int{1, 9, 1}, 3).Returns(9)
}

func TestSizesMayBeZero(t *testing.T) {
	splitArray.Call(t, []int{0, 0, 0}, 2).Returns(0)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 10) {
		nums, k := problem.Ints(rng, size, 0, check.Pick(rng, 3, 11, 99)), 1+rng.IntN(size)
		splitArray.Call(t, nums, k).Returns(bruteForce(nums, k))
	}
}

func TestLargeSumsAreFastEnough(t *testing.T) {
	// The result is far from both the largest element and the average of the parts.
	splitArray.Large(t, problem.Repeat(5_025, 1_000_000), 50).Returns(101_000_000)
	splitArray.Large(t, problem.Repeat(64_000, 1_000_000), 1).Returns(64_000_000_000)
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 64_000, "sizes") {
		for _, k := range []int{3, 50} {
			longestPart := (size + k - 1) / k
			splitArray.Large(t, problem.Repeat(size, 999_999), k).Returns(longestPart * 999_999)
		}
	}
}

func bruteForce(nums []int, k int) int {
	if k == 1 {
		return problem.Sum(nums)
	}
	best := math.MaxInt
	for end := 1; end <= len(nums)-k+1; end++ {
		best = min(best, max(problem.Sum(nums[:end]), bruteForce(nums[end:], k-1)))
	}
	return best
}
