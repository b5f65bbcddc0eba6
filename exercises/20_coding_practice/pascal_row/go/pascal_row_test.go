package pascal_test

import (
	"testing"

	answer "exercises/20_coding_practice/pascal_row/go"
	"kit/problem"
)

var getRow = problem.Func("getRow", answer.UnderTest)

func TestFirstRows(t *testing.T) {
	getRow.Call(t, 0).Returns([]int{1})
	getRow.Call(t, 1).Returns([]int{1, 1})
}

func TestInnerEntriesAreSums(t *testing.T) {
	getRow.Call(t, 4).Returns([]int{1, 4, 6, 4, 1})
}

func TestEveryRow(t *testing.T) {
	for n := 33; n >= 0; n-- {
		row := []int{1}
		for k := range n {
			row = append(row, row[k]*(n-k)/(k+1))
		}
		getRow.Call(t, n).Returns(row)
	}
}
