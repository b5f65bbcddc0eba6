package vertical_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/vertical_columns/go"
	"kit/check"
	"kit/problem"
)

var verticalOrder = problem.Func("verticalOrder", answer.UnderTest)

func valuesAt(node *problem.TreeNode, depth, column int) []int {
	if node == nil {
		return nil
	}
	if depth == 0 && column == 0 {
		return []int{node.Val}
	}
	return append(valuesAt(node.Left, depth-1, column+1), valuesAt(node.Right, depth-1, column-1)...)
}

func TestEmptyTreeHasNoColumns(t *testing.T) {
	verticalOrder.Call(t, problem.Tree()).Returns([][]int{})
}

func TestTiesGoFromLeftToRight(t *testing.T) {
	verticalOrder.Call(t, problem.Tree(1, 2, 3, nil, 9, 4)).Returns([][]int{{2}, {1, 9, 4}, {3}})
}

func TestColumnsGoFromTopToBottom(t *testing.T) {
	verticalOrder.Call(t, problem.Tree(1, 2, 3, nil, 4, nil, nil, nil, 5)).Returns([][]int{{2}, {1, 4}, {3, 5}})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(200, 50) {
		root := problem.RandomTree(rng, problem.Ints(rng, size, -100, 100))
		height, columns := problem.Height(root), [][]int{}
		for column := -height; column < height; column++ {
			values := slices.Concat(problem.Slice(height, func(depth int) []int { return valuesAt(root, depth, column) })...)
			if len(values) > 0 {
				columns = append(columns, values)
			}
		}
		verticalOrder.Call(t, root).Returns(columns)
	}
}

func TestWideTreeIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 800, 100_000, "columns") {
		values := problem.Ints(rng, size, -100, 100)
		columns := slices.Collect(slices.Chunk(values, 1))
		verticalOrder.Large(t, problem.PathTree(values, "R")).Returns(columns)
		verticalOrder.Large(t, problem.PathTree(values, "L")).Returns(problem.Reversed(columns))
	}
}
