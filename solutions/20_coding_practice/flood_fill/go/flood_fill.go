package fill

func floodFill(image [][]int, sr int, sc int, color int) [][]int {
	old := image[sr][sc]
	if old == color {
		return image
	}
	type cell struct{ row, col int }
	image[sr][sc] = color
	for stack := []cell{{sr, sc}}; len(stack) > 0; {
		at := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		for _, step := range []cell{{-1, 0}, {1, 0}, {0, -1}, {0, 1}} {
			row, col := at.row+step.row, at.col+step.col
			if row >= 0 && row < len(image) && col >= 0 && col < len(image[row]) && image[row][col] == old {
				image[row][col] = color
				stack = append(stack, cell{row, col})
			}
		}
	}
	return image
}
