package islands_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/island_count/go"
	"kit/check"
	"kit/problem"
)

var numIslands = problem.Func("numIslands", answer.UnderTest)

// bruteForce labels each land cell, and merges the labels of neighbors.
func bruteForce(cells []byte, width int) int {
	islands, labels := bytes.Count(cells, []byte("1")), problem.Range(0, len(cells))
	for b := range cells {
		for a := range b {
			adjacent := b-a == width || b-a == 1 && b%width > 0
			if old := labels[b]; adjacent && cells[a] == '1' && cells[b] == '1' && labels[a] != old {
				islands--
				for i := range labels {
					if labels[i] == old {
						labels[i] = labels[a]
					}
				}
			}
		}
	}
	return islands
}

func TestWaterHasNoIslands(t *testing.T) {
	numIslands.Call(t, problem.Grid("00", "00")).Returns(0)
}

func TestDiagonalCellsAreNotConnected(t *testing.T) {
	numIslands.Call(t, problem.Grid("110", "010", "101")).Returns(3)
}

func TestIslandsExtendInAllDirections(t *testing.T) {
	numIslands.Call(t, problem.Grid("001", "101", "111")).Returns(1)
}

func TestMapDoesNotWrapAround(t *testing.T) {
	numIslands.Call(t, problem.Grid("101")).Returns(2)
	numIslands.Call(t, problem.Grid("1", "0", "1")).Returns(2)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 7) {
		width := 1 + rng.IntN(7)
		cells := []byte(problem.String(rng, size*width, "00111"))
		numIslands.Call(t, slices.Collect(slices.Chunk(cells, width))).Returns(bruteForce(cells, width))
	}
}

func TestLargeGridIsFastEnough(t *testing.T) {
	numIslands.Large(t, problem.Grid(problem.Repeat(300, strings.Repeat("1", 300))...)).Returns(1)
	numIslands.Large(t, problem.Grid(problem.Repeat(150, strings.Repeat("10", 150), strings.Repeat("01", 150))...)).Returns(45_000)
}
