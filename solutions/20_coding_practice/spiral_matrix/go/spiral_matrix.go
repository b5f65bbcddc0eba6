package spiral

func spiralOrder(matrix [][]int) []int {
	var order []int
	top, bottom, left, right := 0, len(matrix)-1, 0, len(matrix[0])-1
	for top <= bottom && left <= right {
		order = append(order, matrix[top][left:right+1]...)
		top++
		for row := top; row <= bottom; row++ {
			order = append(order, matrix[row][right])
		}
		right--
		if top > bottom || left > right {
			break
		}
		for col := right; col >= left; col-- {
			order = append(order, matrix[bottom][col])
		}
		bottom--
		for row := bottom; row >= top; row-- {
			order = append(order, matrix[row][left])
		}
		left++
	}
	return order
}
