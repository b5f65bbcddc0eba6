package jump_test

import (
	"testing"

	answer "exercises/20_coding_practice/jump_game_ii/go"
	"kit/check"
	"kit/problem"
)

var jump = problem.Func("jump", answer.UnderTest)

func TestASingleElementNeedsNoJump(t *testing.T) {
	jump.Call(t, []int{0}).Returns(0)
	jump.Call(t, []int{5}).Returns(0)
}

func TestCountsJumpsThatLandExactly(t *testing.T) {
	jump.Call(t, []int{1, 0}).Returns(1)
	jump.Call(t, []int{2, 0, 1, 1}).Returns(2)
}

func TestARangeMayExtendPastTheEnd(t *testing.T) {
	jump.Call(t, []int{100_000, 0, 0}).Returns(1)
	jump.Call(t, []int{1, 1 << 16, 0, 0}).Returns(2)
}

func TestTheLongestJumpIsNotAlwaysBest(t *testing.T) {
	jump.Call(t, []int{2, 4, 1, 0, 0, 7}).Returns(2)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(800, 20) {
		nums := problem.Choices(rng, size, 0, 1, 1, 2, 2, 3, 4, 6)
		// No path has as many jumps as there are indexes, so size means unreachable.
		fewest := append([]int{0}, problem.Repeat(size-1, size)...)
		for to := range nums {
			for from := range to {
				if from+nums[from] >= to {
					fewest[to] = min(fewest[to], fewest[from]+1)
				}
			}
		}
		if fewest[size-1] < size {
			jump.Call(t, nums).Returns(fewest[size-1])
		}
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 100_000, "ranges") {
		jump.Large(t, problem.Repeat(size, 1)).Returns(size - 1)
		jump.Large(t, problem.Repeat(size, size*2/5)).Returns(3)

		allEndJustShort := append(problem.Reversed(problem.Range(1, size-1)), 1, 0)
		jump.Large(t, allEndJustShort).Returns(2)
	}
}
