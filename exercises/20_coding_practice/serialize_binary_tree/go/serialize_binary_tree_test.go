package codec_test

import (
	"testing"

	answer "exercises/20_coding_practice/serialize_binary_tree/go"
	"kit/check"
	"kit/problem"
)

var roundTrip = problem.Func("deserialize(serialize(%s))", func(root *problem.TreeNode) *problem.TreeNode {
	writer, reader := answer.Constructor(), answer.Constructor()
	data := answer.SerializeUnderTest(&writer, root)
	if root != nil {
		root.Val++
	}
	return answer.DeserializeUnderTest(&reader, data)
})

func survives(t *testing.T, root *problem.TreeNode) {
	t.Helper()
	roundTrip.Call(t, root).Returns(root)
}

func TestEmptyTreeSurvivesARoundTrip(t *testing.T) {
	survives(t, problem.Tree())
}

func TestRoundTripKeepsTheShape(t *testing.T) {
	survives(t, problem.Tree(5))
	survives(t, problem.Tree(5, 5))
	survives(t, problem.Tree(5, nil, 5))
}

func TestRoundTripKeepsEveryValue(t *testing.T) {
	survives(t, problem.Tree(0, -1, 1_000, -1_000, 12))
	survives(t, problem.BalancedTree(problem.Range(-1_000, 1_001)))
}

func TestRandomTreesSurviveARoundTrip(t *testing.T) {
	for rng, size := range check.Cases(200, 16) {
		survives(t, problem.RandomTree(rng, problem.Ints(rng, size, -12, 12)))
	}
}

func TestCodecHandlesSeveralTrees(t *testing.T) {
	const name = "serializing %s and %s with one Codec, and then deserializing both with another"
	twoTrees := problem.Func(name, func(a, b *problem.TreeNode) []*problem.TreeNode {
		writer, reader := answer.Constructor(), answer.Constructor()
		first, second := answer.SerializeUnderTest(&writer, a), answer.SerializeUnderTest(&writer, b)
		return []*problem.TreeNode{answer.DeserializeUnderTest(&reader, first), answer.DeserializeUnderTest(&reader, second)}
	})
	a, b := problem.Tree(1, 2, 3), problem.Tree(4, nil, 5)
	twoTrees.Call(t, a, b).Returns([]*problem.TreeNode{a, b})
}

func TestStringContainsTheWholeTree(t *testing.T) {
	serialize := problem.Func("serialize", func(root *problem.TreeNode) string {
		writer := answer.Constructor()
		return answer.SerializeUnderTest(&writer, root)
	})
	// A random value has 11 bits, so no format needs less than a byte for each.
	root := problem.BalancedTree(problem.Ints(problem.Rand(), 500, -1_000, 1_000))
	serialize.Call(t, root).Satisfies("a string that is long enough to hold all the values (rule 2)", func(data string) bool {
		return len(data) >= 500
	})
}

func TestLargeTreesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 250, 32_000, "nodes") {
		values := problem.Ints(rng, size, -1_000, 1_000)
		for _, root := range []*problem.TreeNode{
			problem.BalancedTree(values), problem.PathTree(values, "LR"), problem.PathTree(values, "L"),
		} {
			roundTrip.Large(t, root).Returns(root)
		}
	}
}
