package partition_test

import (
	"testing"

	answer "exercises/20_coding_practice/equal_partition/go"
	"kit/check"
	"kit/problem"
)

var canPartition = problem.Func("canPartition", answer.UnderTest)

func bruteForce(nums []int, difference int) bool {
	if len(nums) == 0 {
		return difference == 0
	}
	return bruteForce(nums[1:], difference+nums[0]) || bruteForce(nums[1:], difference-nums[0])
}

func TestSubsetsMayDifferInLength(t *testing.T) {
	canPartition.Call(t, []int{3, 3, 2, 2, 2}).Returns(true)
}

func TestUsesEachJobOnce(t *testing.T) {
	canPartition.Call(t, []int{1, 2, 5}).Returns(false)
	canPartition.Call(t, []int{100}).Returns(false)
}

func TestOddTotalCannotBeSplit(t *testing.T) {
	canPartition.Call(t, []int{1, 2}).Returns(false)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(500, 10) {
		nums := problem.Ints(rng, size, 1, check.Pick(rng, 9, 30, 100))
		canPartition.Call(t, nums).Returns(bruteForce(nums, 0))
	}
}

func TestManyJobsAreFastEnough(t *testing.T) {
	canPartition.Large(t, problem.Range(1, 101)).Returns(true)
	// All the sizes are even, but half of the total is odd.
	canPartition.Large(t, append(problem.Slice(99, func(i int) int { return 4 + i%25*4 }), 2)).Returns(false)
}
