package square_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/largest_square/go"
	"kit/check"
	"kit/problem"
)

var maximalSquare = problem.Func("maximalSquare", answer.UnderTest)

func bruteForce(rows []string) (area int) {
	for top := range rows {
		for left := range rows[0] {
			for side := 1; top+side <= len(rows) && left+side <= len(rows[0]); side++ {
				occupied := func(row string) bool { return strings.Contains(row[left:left+side], "0") }
				if !slices.ContainsFunc(rows[top:top+side], occupied) {
					area = max(area, side*side)
				}
			}
		}
	}
	return area
}

func TestReturnsTheArea(t *testing.T) {
	maximalSquare.Call(t, problem.Grid("0111", "1111", "1101")).Returns(4)
	maximalSquare.Call(t, problem.Grid("0")).Returns(0)
	maximalSquare.Call(t, problem.Grid("01")).Returns(1)
}

func TestEveryTileMustBeFree(t *testing.T) {
	maximalSquare.Call(t, problem.Grid("01", "11")).Returns(1)
	maximalSquare.Call(t, problem.Grid("111", "101", "111")).Returns(1)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 7) {
		width := 1 + rng.IntN(7)
		rows := problem.Slice(size, func(int) string { return problem.String(rng, width, "01111") })
		maximalSquare.Call(t, problem.Grid(rows...)).Returns(bruteForce(rows))
	}
}

func TestLargeMatrixIsFastEnough(t *testing.T) {
	matrix := problem.Grid(problem.Repeat(2_000, strings.Repeat("1", 2_000))...)
	matrix[1_900][1_900] = '0'
	maximalSquare.Large(t, matrix).Returns(1_900 * 1_900)
}
