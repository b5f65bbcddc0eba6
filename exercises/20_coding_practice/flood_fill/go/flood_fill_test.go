package fill_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/flood_fill/go"
	"kit/check"
	"kit/problem"
)

var floodFill = problem.Func("floodFill", answer.UnderTest)

func bruteForce(image [][]int, sr, sc, color int) [][]int {
	filled := problem.Slice(len(image), func(r int) []int { return slices.Clone(image[r]) })
	reached := map[[2]int]bool{{sr, sc}: true}
	for range len(image) * len(image[0]) {
		for r, row := range image {
			for c := range row {
				if row[c] == image[sr][sc] && reached[[2]int{r, c}] {
					filled[r][c] = color
					for _, neighbor := range [][2]int{{r - 1, c}, {r + 1, c}, {r, c - 1}, {r, c + 1}} {
						reached[neighbor] = true
					}
				}
			}
		}
	}
	return filled
}

func TestDoesNotSpreadDiagonally(t *testing.T) {
	floodFill.Call(t, [][]int{{1, 1, 0}, {0, 1, 0}, {1, 0, 0}}, 0, 0, 7).Returns([][]int{{7, 7, 0}, {0, 7, 0}, {1, 0, 0}})
}

func TestImageNeedNotBeSquare(t *testing.T) {
	floodFill.Call(t, [][]int{{65_535, 65_535, 1, 65_535}}, 0, 0, 0).Returns([][]int{{0, 0, 1, 65_535}})
	floodFill.Call(t, [][]int{{0}, {0}, {1}}, 0, 0, 2).Returns([][]int{{2}, {2}, {1}})
}

func TestStopsAtCellsOfTheNewColor(t *testing.T) {
	floodFill.Call(t, [][]int{{0}, {65_535}, {0}}, 0, 0, 65_535).Returns([][]int{{65_535}, {65_535}, {0}})
}

func TestNewColorMayEqualTheOldOne(t *testing.T) {
	floodFill.Call(t, [][]int{{3, 3}, {3, 0}}, 0, 1, 3).Returns([][]int{{3, 3}, {3, 0}})
}

func TestMatchesBruteForceOnRandomImages(t *testing.T) {
	for rng, width := range check.Cases(200, 6) {
		image := problem.Slice(1+rng.IntN(4), func(int) []int { return problem.Choices(rng, width, 0, 0, 0, 1, 2) })
		sr, sc, color := rng.IntN(len(image)), rng.IntN(width), 1+rng.IntN(3)
		floodFill.Call(t, image, sr, sc, color).Returns(bruteForce(image, sr, sc, color))
	}
}

func TestLargeRegionsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_100, 128_000, "cells") {
		side := int(math.Sqrt(float64(size))) / 4 * 4
		open := func(color int) [][]int { return problem.Repeat(side, problem.Repeat(side, color)) }
		floodFill.Large(t, open(0), 0, 0, 2).Returns(open(2))
		maze := func(color int) [][]int {
			corridor, wall := problem.Repeat(side, color), append(problem.Repeat(side-1, 1), color)
			return problem.Repeat(side/4, corridor, wall, corridor, problem.Reversed(wall))
		}
		floodFill.Large(t, maze(0), side-1, 0, 2).Returns(maze(2))
	}
}
