package zigzag_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/level_zigzag/go"
	"kit/check"
	"kit/problem"
)

var zigzagLevelOrder = problem.Func("zigzagLevelOrder", answer.UnderTest)

func valuesAt(node *problem.TreeNode, depth int) []int {
	if node == nil {
		return nil
	}
	if depth == 0 {
		return []int{node.Val}
	}
	return append(valuesAt(node.Left, depth-1), valuesAt(node.Right, depth-1)...)
}

func TestEmptyTreeHasNoLevels(t *testing.T) {
	zigzagLevelOrder.Call(t, problem.Tree()).Returns([][]int{})
}

func TestAlternatesTheDirection(t *testing.T) {
	zigzagLevelOrder.Call(t, problem.Tree(1, 2, 3, 4, 5, nil, 6)).Returns([][]int{{1}, {3, 2}, {4, 5, 6}})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(200, 30) {
		root := problem.RandomTree(rng, problem.Ints(rng, size, -100, 100))
		levels := problem.Slice(problem.Height(root), func(depth int) []int { return valuesAt(root, depth) })
		for depth := 1; depth < len(levels); depth += 2 {
			slices.Reverse(levels[depth])
		}
		zigzagLevelOrder.Call(t, root).Returns(levels)
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 625, 80_000, "levels") {
		values := problem.Ints(rng, size, -100, 100)
		zigzagLevelOrder.Large(t, problem.PathTree(values, "LR")).Returns(slices.Collect(slices.Chunk(values, 1)))
	}
}

func TestWideTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1<<10, 1<<18, "nodes") {
		height := math.Ilogb(float64(size))
		levels := problem.Slice(height, func(depth int) []int { return make([]int, 1<<depth) })
		zigzagLevelOrder.Large(t, problem.BalancedTree(make([]int, 1<<height-1))).Returns(levels)
	}
}
