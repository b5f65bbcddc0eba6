package problem

import "slices"

// A Cell is a row and a column of a grid.
type Cell struct{ Row, Column int }

// Cells returns all the cells of a grid, row by row.
func Cells[T any](grid [][]T) (cells []Cell) {
	for row := range grid {
		for column := range grid[row] {
			cells = append(cells, Cell{row, column})
		}
	}
	return cells
}

// Adjacent returns the cells of a rectangular grid that are above, below, left and right of a cell.
func Adjacent[T any](grid [][]T, to Cell) []Cell {
	cells := []Cell{{to.Row - 1, to.Column}, {to.Row + 1, to.Column}, {to.Row, to.Column - 1}, {to.Row, to.Column + 1}}
	return slices.DeleteFunc(cells, func(cell Cell) bool {
		return cell.Row < 0 || cell.Row >= len(grid) || cell.Column < 0 || cell.Column >= len(grid[0])
	})
}

// CanTrace reports whether a path of adjacent, distinct cells spells word.
func CanTrace(board [][]byte, word string) bool {
	var extends func(path, candidates []Cell) bool
	extends = func(path, candidates []Cell) bool {
		return len(path) == len(word) || slices.ContainsFunc(candidates, func(cell Cell) bool {
			matches := board[cell.Row][cell.Column] == word[len(path)] && !slices.Contains(path, cell)
			return matches && extends(append(path, cell), Adjacent(board, cell))
		})
	}
	return extends(nil, Cells(board))
}

// Transpose returns a copy of a nonempty grid whose rows are the original's columns.
func Transpose[T any](grid [][]T) [][]T {
	return Slice(len(grid[0]), func(column int) []T {
		return Slice(len(grid), func(row int) T { return grid[row][column] })
	})
}
