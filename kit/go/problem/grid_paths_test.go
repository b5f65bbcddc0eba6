package problem

import (
	"testing"

	"kit/check"
)

func TestAdjacentCellsStayInTheGrid(t *testing.T) {
	grid := Grid("abc", "def")
	check.Equal(t, "the first cell's neighbors", Adjacent(grid, Cell{0, 0}), []Cell{{1, 0}, {0, 1}})
	check.Equal(t, "the last cell's neighbors", Adjacent(grid, Cell{1, 2}), []Cell{{0, 2}, {1, 1}})
}

func TestCanTraceFollowsDistinctAdjacentCells(t *testing.T) {
	words := map[string]bool{"stone": true, "nets": true, "x": true, "stop": false, "tot": false, "so": false, "tn": false}
	for word, expected := range words {
		check.Equal(t, "CanTrace for "+word, CanTrace(Grid("sto", "sen", "pxx"), word), expected)
	}
}

func TestTransposeSwapsRowsAndColumns(t *testing.T) {
	check.Equal(t, "Transpose", Transpose(Grid("abc", "def")), Grid("ad", "be", "cf"))
}
