package jump_test

import (
	"testing"

	answer "exercises/20_coding_practice/jump_game/go"
	"kit/check"
	"kit/problem"
)

var canJump = problem.Func("canJump", answer.UnderTest)

func TestASingleIndexNeedsNoJump(t *testing.T) {
	canJump.Call(t, []int{0}).Returns(true)
}

func TestCanLandExactlyOnTheLastIndex(t *testing.T) {
	canJump.Call(t, []int{1, 1, 0}).Returns(true)
	canJump.Call(t, []int{2, 0, 0}).Returns(true)
}

func TestAZeroCanBlockTheWay(t *testing.T) {
	canJump.Call(t, []int{0, 9}).Returns(false)
	canJump.Call(t, []int{2, 1, 0, 5}).Returns(false)
	canJump.Call(t, []int{1, 0, 9, 9}).Returns(false)
}

func TestTheLongestJumpIsNotAlwaysBest(t *testing.T) {
	canJump.Call(t, []int{2, 3, 0, 0, 0}).Returns(true)
}

func TestARangeMayExtendPastTheEnd(t *testing.T) {
	canJump.Call(t, []int{1, 100_000, 0, 0}).Returns(true)
	canJump.Call(t, []int{1 << 16, 0, 0}).Returns(true)
}

func TestMatchesBruteForce(t *testing.T) {
	for _, nums := range problem.AllSlices(5, 0, 1, 2, 3) {
		canJump.Call(t, nums).Returns(bruteForce(nums))
	}
	for rng, size := range check.Cases(300, 16) {
		nums := problem.Choices(rng, size+5, 0, 0, 1, 2, 3, 4, 7)
		canJump.Call(t, nums).Returns(bruteForce(nums))
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 100_000, "ranges") {
		allEndAtAZero := append(problem.Reversed(problem.Range(0, size-1)), 1)
		canJump.Large(t, allEndAtAZero).Returns(false)
		canJump.Large(t, problem.Repeat(size, 1)).Returns(true)

		overZeros := make([]int, size)
		overZeros[0], overZeros[size-2] = size-2, 1
		canJump.Large(t, overZeros).Returns(true)
	}
}

func bruteForce(nums []int) bool {
	reached := make([]bool, len(nums))
	reached[0] = true
	for to := range nums {
		for from := range to {
			reached[to] = reached[to] || reached[from] && from+nums[from] >= to
		}
	}
	return reached[len(nums)-1]
}
