package sudoku

func isValidSudoku(board [][]byte) bool {
	// rows[r][d] is true once row r has the digit d + 1, and likewise for the columns and boxes.
	var rows, columns, boxes [9][9]bool
	for r, row := range board {
		for c, cell := range row {
			if cell == '.' {
				continue
			}

			digit := cell - '1'
			box := r/3*3 + c/3 // The boxes are numbered row by row.
			if rows[r][digit] || columns[c][digit] || boxes[box][digit] {
				return false
			}
			rows[r][digit] = true
			columns[c][digit] = true
			boxes[box][digit] = true
		}
	}
	return true
}
