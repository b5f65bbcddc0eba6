package increasing_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/rising_subsequence/go"
	"kit/check"
	"kit/problem"
)

var lengthOfLIS = problem.Func("lengthOfLIS", answer.UnderTest)

func bruteForce(nums []int, above int) (longest int) {
	for i, value := range nums {
		if value > above {
			longest = max(longest, 1+bruteForce(nums[i+1:], value))
		}
	}
	return longest
}

func TestSubsequenceMaySkipElements(t *testing.T) {
	lengthOfLIS.Call(t, []int{5, 6, 1, 2, 9, 3, 4}).Returns(4)
	lengthOfLIS.Call(t, []int{-3, -2, -1, -9}).Returns(3)
}

func TestEqualElementsDoNotIncrease(t *testing.T) {
	lengthOfLIS.Call(t, []int{7, 7, 7}).Returns(1)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		nums := problem.Ints(rng, size, -6, 6)
		lengthOfLIS.Call(t, nums).Returns(bruteForce(nums, math.MinInt))
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 256_000, "numbers") {
		half := size / 2
		lengthOfLIS.Large(t, problem.Range(-half, half)).Returns(2 * half)
		lengthOfLIS.Large(t, problem.Repeat(2, problem.Range(0, half)...)).Returns(half)
	}
}
