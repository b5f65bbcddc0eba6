package oranges_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/rot_spread/go"
	"kit/check"
	"kit/problem"
)

var orangesRotting = problem.Func("orangesRotting", answer.UnderTest)

func simulate(cells []int, width int) (minutes int) {
	for ; slices.Contains(cells, 1); minutes++ {
		next := slices.Clone(cells)
		for b := range cells {
			for a := range b {
				if (b-a == width || b-a == 1 && b%width > 0) && cells[a]+cells[b] == 3 {
					next[a], next[b] = 2, 2
				}
			}
		}
		if slices.Equal(next, cells) {
			return -1
		}
		cells = next
	}
	return minutes
}

func TestSpreadsFromAllRottenOrangesAtOnce(t *testing.T) {
	orangesRotting.Call(t, [][]int{{2, 1, 1, 1, 2}}).Returns(2)
}

func TestNoOrangeIsFresh(t *testing.T) {
	orangesRotting.Call(t, [][]int{{0}}).Returns(0)
	orangesRotting.Call(t, [][]int{{2, 0}}).Returns(0)
}

func TestSomeOrangeNeverRots(t *testing.T) {
	orangesRotting.Call(t, [][]int{{2, 0, 1}}).Returns(-1)
	orangesRotting.Call(t, [][]int{{2, 0}, {0, 1}}).Returns(-1)
	orangesRotting.Call(t, [][]int{{1}}).Returns(-1)
}

func TestMatchesASimulationOnRandomGrids(t *testing.T) {
	for rng, size := range check.Cases(400, 6) {
		width := 1 + rng.IntN(6)
		cells := problem.Choices(rng, size*width, 0, 1, 1, 1, 1, 1, 2)
		orangesRotting.Call(t, slices.Collect(slices.Chunk(cells, width))).Returns(simulate(cells, width))
	}
}

func TestLargeGridIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_024, 128_000, "cells") {
		side := int(math.Sqrt(float64(size))) / 4 * 4
		grid := problem.Slice(side, func(int) []int { return problem.Repeat(side, 1) })
		grid[0][0] = 2
		orangesRotting.Large(t, grid).Returns(2*side - 2)

		// Walls turn the grid into one winding corridor.
		for row := 1; row < side; row += 4 {
			clear(grid[row][:side-1])
			clear(grid[row+2][1:])
		}
		orangesRotting.Large(t, grid).Returns((side+1)*side/2 - 1)

		// A quarter of the oranges are rotten, which is too many for one search each.
		orangesRotting.Large(t, problem.Repeat(side/2, problem.Repeat(side/2, 2, 1), problem.Repeat(side, 1))).Returns(2)
	}
}
