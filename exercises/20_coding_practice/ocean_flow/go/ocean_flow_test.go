package oceans_test

import (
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
	// A ridge separates a plain from the Atlantic.
	heights := append(problem.Repeat(299, append(problem.Repeat(299, 1), 100_000)), problem.Repeat(300, 100_000))
	ridge := [][]int{{299, 299}}
	for i := range 299 {
		ridge = append(ridge, []int{i, 299}, []int{299, i})
	}
	pacificAtlantic.Large(t, heights).ReturnsInAnyOrder(ridge)
}
