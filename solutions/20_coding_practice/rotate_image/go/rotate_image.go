package rotation

import "slices"

func rotate(matrix [][]int) {
	// Transpose, which moves (r, c) to (c, r). Staying below the diagonal swaps each pair only once.
	for r := range matrix {
		for c := range r {
			matrix[r][c], matrix[c][r] = matrix[c][r], matrix[r][c]
		}
	}

	// Reverse each row, which moves (c, r) to (c, n-1-r). A row shares its elements with the matrix.
	for _, row := range matrix {
		slices.Reverse(row)
	}
}
