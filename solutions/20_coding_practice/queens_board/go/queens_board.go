package queens

import (
	"slices"
	"strings"
)

func solveNQueens(n int) [][]string {
	var placements [][]string
	board := make([]string, n)
	columns, rising, falling := make([]bool, n), make([]bool, 2*n), make([]bool, 2*n)
	var place func(row int)
	place = func(row int) {
		if row == n {
			placements = append(placements, slices.Clone(board))
			return
		}
		for col := range n {
			up, down := row+col, row-col+n
			if columns[col] || rising[up] || falling[down] {
				continue
			}
			board[row] = strings.Repeat(".", col) + "Q" + strings.Repeat(".", n-col-1)
			columns[col], rising[up], falling[down] = true, true, true
			place(row + 1)
			columns[col], rising[up], falling[down] = false, false, false
		}
	}
	place(0)
	return placements
}
