package square_test

import (
	"math"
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
	for _, size := range problem.Growth(t, problem.Linear, 2_500, 4_000_000, "cells") {
		side := int(math.Sqrt(float64(size)))
		matrix := problem.Grid(problem.Repeat(side, strings.Repeat("1", side))...)
		occupied := side * 19 / 20
		matrix[occupied][occupied] = '0'
		maximalSquare.Large(t, matrix).Returns(occupied * occupied)
	}
}
