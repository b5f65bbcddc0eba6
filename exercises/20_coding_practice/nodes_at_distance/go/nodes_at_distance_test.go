package distance_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/nodes_at_distance/go"
	"kit/check"
	"kit/problem"
)

var distanceK = problem.Func("distanceK(%s, node %s, %s)", func(root *problem.TreeNode, target, k int) []int {
	return answer.UnderTest(root, problem.TreeNodes(root)[slices.Index(problem.TreeValues(root), target)], k)
})

func TestFindsNodesBelowTheTarget(t *testing.T) {
	distanceK.Call(t, problem.Tree(1, 2, 3, 4, 5), 2, 0).ReturnsInAnyOrder([]int{2})
	distanceK.Call(t, problem.Tree(1, 2, 3, 4, 5), 1, 2).ReturnsInAnyOrder([]int{4, 5})
}

func TestPathMayGoUpAndDown(t *testing.T) {
	distanceK.Call(t, problem.Tree(1, 2, 3, 4, 5), 4, 2).ReturnsInAnyOrder([]int{1, 5})
}

func TestNoNodeIsFarEnough(t *testing.T) {
	distanceK.Call(t, problem.Tree(1, 2), 2, 2).ReturnsInAnyOrder([]int{})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 18) {
		root, target, k := problem.RandomTree(rng, rng.Perm(size)), rng.IntN(size), rng.IntN(6)
		// A path uses the edge above a subtree if exactly one of its ends is in that subtree.
		distances := make([]int, size)
		for _, node := range problem.TreeNodes(root) {
			below := problem.TreeValues(node)
			for value := range size {
				if slices.Contains(below, value) != slices.Contains(below, target) {
					distances[value]++
				}
			}
		}
		distanceK.Call(t, root, target, k).ReturnsInAnyOrder(slices.DeleteFunc(problem.Range(0, size), func(value int) bool { return distances[value] != k }))
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 625, 80_000, "levels") {
		root := problem.PathTree(problem.Range(0, size), "LR")
		distanceK.Large(t, root, size-1, size-10).ReturnsInAnyOrder([]int{9})
		half := size / 2
		distanceK.Large(t, root, half, half-5).ReturnsInAnyOrder([]int{5, 2*half - 5})
	}
}
