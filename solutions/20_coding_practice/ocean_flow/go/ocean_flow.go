package oceans

func pacificAtlantic(heights [][]int) [][]int {
	pacific := drainsTo(heights, 0, 0)
	atlantic := drainsTo(heights, len(heights)-1, len(heights[0])-1)
	var cells [][]int
	for row := range heights {
		for col := range heights[row] {
			if pacific[row][col] && atlantic[row][col] {
				cells = append(cells, []int{row, col})
			}
		}
	}
	return cells
}

// drainsTo marks the cells from which water reaches the given row or column.
func drainsTo(heights [][]int, edgeRow, edgeCol int) [][]bool {
	rows, cols := len(heights), len(heights[0])
	seen := make([][]bool, rows)
	for row := range seen {
		seen[row] = make([]bool, cols)
	}
	var climb func(row, col, from int)
	climb = func(row, col, from int) {
		if row < 0 || row >= rows || col < 0 || col >= cols || seen[row][col] || heights[row][col] < from {
			return
		}
		seen[row][col] = true
		height := heights[row][col]
		climb(row-1, col, height)
		climb(row+1, col, height)
		climb(row, col-1, height)
		climb(row, col+1, height)
	}
	for row := range rows {
		climb(row, edgeCol, 0)
	}
	for col := range cols {
		climb(edgeRow, col, 0)
	}
	return seen
}
