package queens_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/queens_board/go"
	"kit/problem"
)

var solveNQueens = problem.Func("solveNQueens", answer.UnderTest)

// complete returns the placements whose first rows have their queens in these columns.
func complete(n int, columns []int) (boards [][]string) {
	if len(columns) == n {
		empty := strings.Repeat(".", n)
		return [][]string{problem.Slice(n, func(row int) string { return empty[:columns[row]] + "Q" + empty[columns[row]+1:] })}
	}
	attacked := 0
	for row, col := range columns {
		queen, distance := 1<<col, len(columns)-row
		attacked |= queen | queen<<distance | queen>>distance
	}
	for col := range n {
		if attacked>>col&1 == 0 {
			boards = append(boards, complete(n, append(columns, col))...)
		}
	}
	return boards
}

func TestTinyBoards(t *testing.T) {
	solveNQueens.Call(t, 1).Returns([][]string{{"Q"}})
	solveNQueens.Call(t, 2).Returns([][]string{})
	solveNQueens.Call(t, 3).Returns([][]string{})
}

func TestMirrorImagesCountSeparately(t *testing.T) {
	solveNQueens.Call(t, 4).ReturnsInAnyOrder([][]string{{".Q..", "...Q", "Q...", "..Q."}, {"..Q.", "Q...", "...Q", ".Q.."}})
}

func TestFindsEveryPlacementOnSmallBoards(t *testing.T) {
	for n := 5; n <= 7; n++ {
		solveNQueens.Call(t, n).ReturnsInAnyOrder(complete(n, nil))
	}
}

func TestElevenQueensAreFastEnough(t *testing.T) {
	solveNQueens.Large(t, 11).ReturnsInAnyOrder(complete(11, nil))
}
