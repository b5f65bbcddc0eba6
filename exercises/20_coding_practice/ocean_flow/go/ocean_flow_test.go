package oceans_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/ocean_flow/go"
	"kit/check"
	"kit/problem"
)

var pacificAtlantic = problem.Func("pacificAtlantic", answer.UnderTest)

func reachesBoth(heights [][]int, start [2]int) bool {
	var pacific, atlantic bool
	reached := [][2]int{start}
	for i := 0; i < len(reached); i++ {
		row, col := reached[i][0], reached[i][1]
		for _, to := range [][2]int{{row - 1, col}, {row + 1, col}, {row, col - 1}, {row, col + 1}} {
			switch {
			case to[0] < 0 || to[1] < 0:
				pacific = true
			case to[0] == len(heights) || to[1] == len(heights[0]):
				atlantic = true
			case heights[to[0]][to[1]] <= heights[row][col] && !slices.Contains(reached, to):
				reached = append(reached, to)
			}
		}
	}
	return pacific && atlantic
}

func TestWaterFlowsDownhill(t *testing.T) {
	pacificAtlantic.Call(t, [][]int{{1, 2}, {4, 3}}).ReturnsInAnyOrder([][]int{{0, 1}, {1, 0}, {1, 1}})
}

func TestWaterCrossesLevelGround(t *testing.T) {
	pacificAtlantic.Call(t, [][]int{{5, 5}, {5, 5}}).ReturnsInAnyOrder([][]int{{0, 0}, {0, 1}, {1, 0}, {1, 1}})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 6) {
		width, cells := 1+rng.IntN(6), [][]int{}
		heights := problem.Slice(size, func(int) []int { return problem.Ints(rng, width, 0, 3) })
		for row := range size {
			for col := range width {
				if reachesBoth(heights, [2]int{row, col}) {
					cells = append(cells, []int{row, col})
				}
			}
		}
		pacificAtlantic.Call(t, heights).ReturnsInAnyOrder(cells)
	}
}

func TestLargeMapIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 700, 90_000, "cells") {
		// A ridge separates a plain from the Atlantic.
		last := int(math.Sqrt(float64(size))) - 1
		heights := append(problem.Repeat(last, append(problem.Repeat(last, 1), 100_000)), problem.Repeat(last+1, 100_000))
		ridge := [][]int{{last, last}}
		for i := range last {
			ridge = append(ridge, []int{i, last}, []int{last, i})
		}
		pacificAtlantic.Large(t, heights).ReturnsInAnyOrder(ridge)
	}
}
