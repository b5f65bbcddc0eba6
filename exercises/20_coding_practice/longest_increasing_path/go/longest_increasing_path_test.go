package uphill_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/longest_increasing_path/go"
	"kit/check"
	"kit/problem"
)

var longestIncreasingPath = problem.Func("longestIncreasingPath", answer.UnderTest)

// bruteForce tries every path that starts in one of the cells and stays above a height.
func bruteForce(matrix [][]int, cells []problem.Cell, above int) (longest int) {
	for _, cell := range cells {
		if height := matrix[cell.Row][cell.Column]; height > above {
			longest = max(longest, 1+bruteForce(matrix, problem.Adjacent(matrix, cell), height))
		}
	}
	return longest
}

func TestCountsTheCellsOnThePath(t *testing.T) {
	longestIncreasingPath.Call(t, [][]int{{0}}).Returns(1)
	longestIncreasingPath.Call(t, [][]int{{5, 8, 7}, {5, 3, 4}, {6, 1, 4}}).Returns(5)
}

func TestEqualHeightsEndAPath(t *testing.T) {
	longestIncreasingPath.Call(t, [][]int{{7, 7}, {7, 7}}).Returns(1)
}

func TestDoesNotMoveDiagonallyOrWrapAround(t *testing.T) {
	longestIncreasingPath.Call(t, [][]int{{1, math.MaxInt32}, {0, 2}}).Returns(3)
	longestIncreasingPath.Call(t, [][]int{{3, 5, 0, 2}}).Returns(2)
	longestIncreasingPath.Call(t, [][]int{{3}, {5}, {0}, {2}}).Returns(2)
}

func TestMatchesBruteForceOnRandomMatrices(t *testing.T) {
	for rng, rows := range check.Cases(400, 6) {
		columns := 1 + rng.IntN(6)
		matrix := problem.Slice(rows, func(int) []int { return problem.Ints(rng, columns, 0, 12) })
		longestIncreasingPath.Call(t, matrix).Returns(bruteForce(matrix, problem.Cells(matrix), -1))
	}
}

func TestLargeSlopeIsFastEnough(t *testing.T) {
	slope := problem.Slice(30, func(row int) []int { return problem.Range(row, row+40) })
	longestIncreasingPath.Large(t, slope).Returns(69)
}

func TestLargeMatricesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 500, 64_000, "cells") {
		side := int(math.Sqrt(float64(size)))
		winding := problem.Slice(side, func(row int) []int { return problem.Range(row*side, (row+1)*side) })
		for row := 1; row < side; row += 2 {
			slices.Reverse(winding[row])
		}
		longestIncreasingPath.Large(t, winding).Returns(side * side)
		longestIncreasingPath.Large(t, problem.Transpose(problem.Reversed(winding))).Returns(side * side)
		longestIncreasingPath.Large(t, problem.Repeat(side, problem.Repeat(side, 7))).Returns(1)
	}
}
