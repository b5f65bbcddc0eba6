package effort_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/path_with_minimum_effort/go"
	"kit/check"
	"kit/problem"
)

var minimumEffortPath = problem.Func("minimumEffortPath", answer.UnderTest)

// bruteForce raises the effort until a breadth-first search reaches the last cell.
func bruteForce(heights [][]int) int {
	last := problem.Cell{Row: len(heights) - 1, Column: len(heights[0]) - 1}
	for effort := 0; ; effort++ {
		reached := []problem.Cell{{}}
		for i := 0; i < len(reached); i++ {
			for _, next := range problem.Adjacent(heights, reached[i]) {
				climb := heights[next.Row][next.Column] - heights[reached[i].Row][reached[i].Column]
				if max(climb, -climb) <= effort && !slices.Contains(reached, next) {
					reached = append(reached, next)
				}
			}
		}
		if slices.Contains(reached, last) {
			return effort
		}
	}
}

func TestSingleCellTakesNoEffort(t *testing.T) {
	minimumEffortPath.Call(t, [][]int{{7}}).Returns(0)
}

func TestOnlyTheSteepestStepCounts(t *testing.T) {
	minimumEffortPath.Call(t, [][]int{{4, 5, 9}, {6, 1, 1}, {7, 5, 3}}).Returns(2)
	minimumEffortPath.Call(t, [][]int{{1}, {4}, {6}}).Returns(3)
}

func TestDescendingTakesEffortToo(t *testing.T) {
	minimumEffortPath.Call(t, [][]int{{1_000_000, 1, 2}}).Returns(999_999)
}

func TestPathMayGoUpOrLeft(t *testing.T) {
	heights := [][]int{{1, 9, 1, 1, 1}, {1, 9, 1, 9, 1}, {1, 1, 1, 9, 1}}
	minimumEffortPath.Call(t, heights).Returns(0)
	minimumEffortPath.Call(t, problem.Transpose(heights)).Returns(0)
}

func TestMatchesBruteForceOnRandomGrids(t *testing.T) {
	for rng, columns := range check.Cases(400, 7) {
		heights := problem.Slice(1+rng.IntN(7), func(int) []int { return problem.Ints(rng, columns, 1, 16) })
		minimumEffortPath.Call(t, heights).Returns(bruteForce(heights))
	}
}

func TestLargeGridsAreFastEnough(t *testing.T) {
	const peak = 1_000_000
	for rng, size := range problem.Growth(t, problem.NLogN, 280, 36_000, "cells") {
		side := int(math.Sqrt(float64(size)))

		// The steepest step is the last one, so no search can stop early.
		rough := problem.Slice(side, func(int) []int { return problem.Ints(rng, side, 1, peak/2) })
		rough[side-1][side-1], rough[side-1][side-2], rough[side-2][side-1] = peak, 1, 1
		minimumEffortPath.Large(t, rough).Returns(peak - 1)

		// Every other row is a wall, with a gap at alternating ends.
		winding := problem.Slice(side, func(int) []int { return problem.Repeat(side, 1) })
		for row := 1; row < side-1; row += 2 {
			winding[row] = problem.Repeat(side, peak)
			winding[row][(row+1)/2%2*(side-1)] = 1
		}
		minimumEffortPath.Large(t, winding).Returns(0)
		minimumEffortPath.Large(t, problem.Transpose(winding)).Returns(0)
	}
}
