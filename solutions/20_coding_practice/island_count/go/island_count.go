package islands

func numIslands(grid [][]byte) int {
	islands := 0
	for row := range grid {
		for col := range grid[row] {
			if grid[row][col] == '1' {
				islands++
				sink(grid, cell{row, col})
			}
		}
	}
	return islands
}

type cell struct{ row, col int }

// sink turns an island into water, which marks its cells as visited.
func sink(grid [][]byte, start cell) {
	grid[start.row][start.col] = '0'
	for stack := []cell{start}; len(stack) > 0; {
		at := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		for _, step := range []cell{{1, 0}, {0, 1}, {-1, 0}, {0, -1}} {
			row, col := at.row+step.row, at.col+step.col
			if 0 <= row && row < len(grid) && 0 <= col && col < len(grid[0]) && grid[row][col] == '1' {
				grid[row][col] = '0'
				stack = append(stack, cell{row, col})
			}
		}
	}
}
