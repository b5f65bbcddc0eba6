package square

func maximalSquare(matrix [][]byte) int {
	// current[col+1] is the side of the largest square whose bottom right corner is in that column.
	above, current := make([]int, len(matrix[0])+1), make([]int, len(matrix[0])+1)
	side := 0
	for _, row := range matrix {
		clear(current)
		for col, tile := range row {
			if tile == '1' {
				current[col+1] = 1 + min(above[col], above[col+1], current[col])
				side = max(side, current[col+1])
			}
		}
		above, current = current, above
	}
	return side * side
}
