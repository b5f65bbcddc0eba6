package rotation_test

import (
	"math/rand/v2"
	"testing"

	answer "exercises/20_coding_practice/rotate_image/go"
	"kit/check"
	"kit/problem"
)

var rotate = problem.Func("rotate", answer.UnderTest)

func TestRotatesClockwise(t *testing.T) {
	rotate.Call(t, [][]int{{1, 2}, {3, 4}}).Returns([][]int{{3, 1}, {4, 2}})
	rotate.Call(t, [][]int{{1, 2, 3}, {4, 5, 6}, {7, 8, 9}}).Returns([][]int{{7, 4, 1}, {8, 5, 2}, {9, 6, 3}})
}

func TestSinglePixelStaysWhereItIs(t *testing.T) {
	rotate.Call(t, [][]int{{5}}).Returns([][]int{{5}})
}

func TestMatchesARotatedCopyOnRandomMatrices(t *testing.T) {
	for rng, size := range check.Cases(60, 20) {
		matrix := randomMatrix(rng, size)
		rotate.Call(t, matrix).Returns(rotated(matrix))
	}
}

func TestDoesNotBuildASecondMatrix(t *testing.T) {
	matrix := randomMatrix(problem.Rand(), 500)
	rotate.Large(t, matrix).MaxKiB(64).Returns(rotated(matrix))
}

func randomMatrix(rng *rand.Rand, n int) [][]int {
	return problem.Slice(n, func(int) []int { return problem.Ints(rng, n, -1_000, 1_000) })
}

func rotated(matrix [][]int) [][]int {
	n := len(matrix)
	return problem.Slice(n, func(r int) []int {
		return problem.Slice(n, func(c int) int { return matrix[n-1-c][r] })
	})
}
