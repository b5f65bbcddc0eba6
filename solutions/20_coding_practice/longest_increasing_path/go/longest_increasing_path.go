package uphill

var directions = [][2]int{{-1, 0}, {1, 0}, {0, -1}, {0, 1}}

func longestIncreasingPath(matrix [][]int) int {
	rows, cols := len(matrix), len(matrix[0])

	// lengths holds the longest path from each cell. That is at least 1, so 0 means "not computed yet".
	lengths := make([][]int, rows)
	for row := range lengths {
		lengths[row] = make([]int, cols)
	}

	// An increasing path can't return to a cell, so the search needs no visited set.
	var longestFrom func(row, col int) int
	longestFrom = func(row, col int) int {
		if lengths[row][col] > 0 {
			return lengths[row][col]
		}

		rest := 0
		for _, direction := range directions {
			r, c := row+direction[0], col+direction[1]
			isInside := r >= 0 && r < rows && c >= 0 && c < cols
			if isInside && matrix[r][c] > matrix[row][col] {
				rest = max(rest, longestFrom(r, c))
			}
		}
		lengths[row][col] = 1 + rest
		return 1 + rest
	}

	longest := 0
	for row := range rows {
		for col := range cols {
			longest = max(longest, longestFrom(row, col))
		}
	}
	return longest
}
