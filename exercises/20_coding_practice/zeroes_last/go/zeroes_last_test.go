package zeroes_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/zeroes_last/go"
	"kit/check"
	"kit/problem"
)

var moveZeroes = problem.Func("moveZeroes", answer.UnderTest)

func TestMovesZerosToTheEnd(t *testing.T) {
	moveZeroes.Call(t, []int{0, 5, 0, 0, 3, 8}).Returns([]int{5, 3, 8, 0, 0, 0})
}

func TestKeepsTheOrderOfOtherValues(t *testing.T) {
	moveZeroes.Call(t, []int{2, 0, math.MinInt32, math.MaxInt32, 1}).Returns([]int{2, math.MinInt32, math.MaxInt32, 1, 0})
}

func TestNothingToMove(t *testing.T) {
	for _, nums := range [][]int{{0}, {4}, {0, 0}, {3, 1, 2}} {
		moveZeroes.Call(t, nums).Returns(nums)
	}
}

func TestMatchesAFilteredCopyOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		nums, expected := problem.Choices(rng, size, 0, 0, 0, -1, 1, 2, 3), make([]int, size)
		copy(expected, slices.DeleteFunc(slices.Clone(nums), func(value int) bool { return value == 0 }))
		moveZeroes.Call(t, nums).Returns(expected)
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 256_000, "values") {
		zeros, values := make([]int, size/2), problem.Range(1, size/2+1)
		moveZeroes.Large(t, slices.Concat(zeros, values)).Returns(slices.Concat(values, zeros))
	}
}
