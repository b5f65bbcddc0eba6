package spiral_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/spiral_matrix/go"
	"kit/problem"
)

var spiralOrder = problem.Func("spiralOrder", answer.UnderTest)

// peel takes the top row, and rotates the rest counterclockwise.
func peel(matrix [][]int) []int {
	if len(matrix) == 0 {
		return nil
	}
	columns := problem.Slice(len(matrix[0]), func(col int) []int {
		return problem.Slice(len(matrix)-1, func(row int) int { return matrix[row+1][col] })
	})
	return slices.Concat(matrix[0], peel(problem.Reversed(columns)))
}

func TestGoesClockwise(t *testing.T) {
	spiralOrder.Call(t, [][]int{{1, 2, 3, 4}, {5, 6, 7, 8}, {9, 10, 11, 12}}).Returns([]int{1, 2, 3, 4, 8, 12, 11, 10, 9, 5, 6, 7})
}

func TestReadsASingleRowOnce(t *testing.T) {
	spiralOrder.Call(t, [][]int{{1, 2, 3}}).Returns([]int{1, 2, 3})
}

func TestReadsASingleColumnOnce(t *testing.T) {
	spiralOrder.Call(t, [][]int{{1}, {2}, {3}}).Returns([]int{1, 2, 3})
}

func TestMatchesTheModelOnEveryShape(t *testing.T) {
	rng := problem.Rand()
	for rows := 1; rows <= 10; rows++ {
		for cols := 1; cols <= 10; cols++ {
			matrix := problem.Slice(rows, func(int) []int { return problem.Ints(rng, cols, -100, 100) })
			spiralOrder.Call(t, matrix).Returns(peel(matrix))
		}
	}
}
