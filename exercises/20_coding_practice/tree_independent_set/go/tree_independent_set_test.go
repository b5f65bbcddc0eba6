package robber_test

import (
	"testing"

	answer "exercises/20_coding_practice/tree_independent_set/go"
	"kit/check"
	"kit/problem"
)

var rob = problem.Func("rob", answer.UnderTest)

func bruteForce(node *problem.TreeNode, allowed bool) int {
	if node == nil {
		return 0
	}
	best := bruteForce(node.Left, true) + bruteForce(node.Right, true)
	if allowed {
		best = max(best, node.Val+bruteForce(node.Left, false)+bruteForce(node.Right, false))
	}
	return best
}

func TestNeverChoosesANodeAndItsParent(t *testing.T) {
	rob.Call(t, problem.Tree(7)).Returns(7)
	rob.Call(t, problem.Tree(4, 2, 3)).Returns(5)
}

func TestChoicesNeedNotAlternateByLevel(t *testing.T) {
	rob.Call(t, problem.Tree(1, 5, 1, nil, nil, nil, 4)).Returns(9)
	rob.Call(t, problem.PathTree([]int{5, 1, 1, 5}, "L")).Returns(10)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 16) {
		root := problem.RandomTree(rng, problem.Ints(rng, size, 0, 9))
		rob.Call(t, root).Returns(bruteForce(root, true))
	}
}

func TestDeepTreeIsFastEnough(t *testing.T) {
	rob.Large(t, problem.PathTree(problem.Repeat(10_000, 10_000), "LR")).Returns(50_000_000)
	rob.Large(t, problem.PathTree(make([]int, 10_000), "LR")).Returns(0)
}
