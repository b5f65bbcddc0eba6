package rangesum_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/bst_range_scan/go"
	"kit/check"
	"kit/problem"
)

var rangeSumBST = problem.Func("rangeSumBST", answer.UnderTest)

func TestIncludesBothBounds(t *testing.T) {
	rangeSumBST.Call(t, problem.Tree(4, 2, 6, 1, 3, nil, 7), 3, 6).Returns(13)
}

func TestRangeMayHaveNoValues(t *testing.T) {
	rangeSumBST.Call(t, problem.Tree(4, 2, 6), 5, 5).Returns(0)
}

func TestMatchesBruteForceOnRandomTrees(t *testing.T) {
	for rng, size := range check.Cases(300, 14) {
		values, bounds := problem.Sorted(problem.Distinct(rng, size, 1, 19)), problem.Sorted(problem.Ints(rng, 2, 1, 20))
		root, low, high := problem.RandomTree(rng, values), bounds[0], bounds[1]
		inRange := slices.DeleteFunc(values, func(value int) bool { return value < low || value > high })
		rangeSumBST.Call(t, root, low, high).Returns(problem.Sum(inRange))
	}
}

func TestLargestSum(t *testing.T) {
	values := problem.Range(1, 100_001)
	rangeSumBST.Large(t, problem.BalancedTree(values), 1, 100_000).Returns(problem.Sum(values))
}

func TestSkipsSubtreesThatAreOutOfRange(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 800, 100_000, "nodes") {
		root := problem.BalancedTree(problem.Range(1, size+1))
		for _, low := range []int{1, size/2 - 4, size - 9} {
			rangeSumBST.Large(t, root, low, low+9).Times(5_000).Returns(10*low + 45)
		}
	}
}

func TestSkipsSubtreesIfTheBoundsAreNotInTheTree(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 400, 48_000, "nodes") {
		root := problem.BalancedTree(problem.Slice(size, func(i int) int { return 2*i + 2 }))
		key := size / 3 * 2
		rangeSumBST.Large(t, root, key-1, key+3).Times(5_000).Returns(2*key + 2)
		for _, missing := range []int{1, 2*key + 1, 2*size + 2} {
			rangeSumBST.Large(t, root, missing, missing).Times(5_000).Returns(0)
		}
	}
}
