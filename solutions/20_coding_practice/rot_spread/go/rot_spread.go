package oranges

type cell struct{ row, col int }

const fresh, rotten = 1, 2

func orangesRotting(grid [][]int) int {
	var frontier []cell
	remaining := 0
	for row := range grid {
		for col, state := range grid[row] {
			switch state {
			case fresh:
				remaining++
			case rotten:
				frontier = append(frontier, cell{row, col})
			}
		}
	}
	minutes := 0
	for ; remaining > 0; minutes++ {
		frontier = spread(grid, frontier)
		if len(frontier) == 0 {
			return -1
		}
		remaining -= len(frontier)
	}
	return minutes
}

// spread rots the fresh neighbors of the frontier, and returns them.
func spread(grid [][]int, frontier []cell) []cell {
	var next []cell
	for _, at := range frontier {
		for _, step := range []cell{{1, 0}, {0, 1}, {-1, 0}, {0, -1}} {
			row, col := at.row+step.row, at.col+step.col
			if 0 <= row && row < len(grid) && 0 <= col && col < len(grid[0]) && grid[row][col] == fresh {
				grid[row][col] = rotten
				next = append(next, cell{row, col})
			}
		}
	}
	return next
}
