package pascal

func getRow(rowIndex int) []int {
	row := make([]int, rowIndex+1)
	row[0] = 1
	for n := 1; n <= rowIndex; n++ {
		// From right to left, row[k-1] still belongs to the previous row.
		for k := n; k > 0; k-- {
			row[k] += row[k-1]
		}
	}
	return row
}
