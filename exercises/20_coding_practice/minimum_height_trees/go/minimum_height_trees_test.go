package center_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/minimum_height_trees/go"
	"kit/check"
	"kit/problem"
)

var findMinHeightTrees = problem.Func("findMinHeightTrees", answer.UnderTest)

func height(edges [][]int, node, parent int) (farthest int) {
	for _, edge := range edges {
		if other := problem.Sum(edge) - node; slices.Contains(edge, node) && other != parent {
			farthest = max(farthest, 1+height(edges, other, node))
		}
	}
	return farthest
}

func TestSingleNodeIsTheRoot(t *testing.T) {
	findMinHeightTrees.Call(t, 1, [][]int{}).Returns([]int{0})
}

func TestReturnsEveryBestRoot(t *testing.T) {
	findMinHeightTrees.Call(t, 2, [][]int{{1, 0}}).ReturnsInAnyOrder([]int{0, 1})
	findMinHeightTrees.Call(t, 3, [][]int{{2, 0}, {1, 2}}).ReturnsInAnyOrder([]int{2})
	findMinHeightTrees.Call(t, 5, [][]int{{0, 3}, {3, 1}, {1, 4}, {2, 3}}).ReturnsInAnyOrder([]int{1, 3})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 14) {
		order := rng.Perm(size)
		edges := problem.Slice(size-1, func(i int) []int { return problem.Shuffled(rng, []int{order[i+1], order[rng.IntN(i+1)]}) })
		heights := problem.Slice(size, func(root int) int { return height(edges, root, -1) })
		best := slices.DeleteFunc(problem.Range(0, size), func(root int) bool { return heights[root] > slices.Min(heights) })
		findMinHeightTrees.Call(t, size, problem.Shuffled(rng, edges)).ReturnsInAnyOrder(best)
	}
}

func TestLongPathIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		half := size / 2
		path := problem.Slice(2*half-1, func(i int) []int { return []int{i, i + 1} })
		findMinHeightTrees.Large(t, 2*half, path).ReturnsInAnyOrder([]int{half - 1, half})
	}
}

func TestNodeWithManyNeighborsIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		star := problem.Slice(size-1, func(i int) []int { return []int{0, i + 1} })
		findMinHeightTrees.Large(t, size, problem.Shuffled(rng, star)).Returns([]int{0})
	}
}
