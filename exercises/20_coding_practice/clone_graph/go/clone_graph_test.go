package clone_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/clone_graph/go"
	"kit/check"
	"kit/problem"
)

func TestEmptyGraphStaysEmpty(t *testing.T) {
	problem.Func("cloneGraph(%s) == nil", func([][]int) bool { return answer.UnderTest(nil) == nil }).Call(t, [][]int{}).Returns(true)
}

func TestCopiesASingleNode(t *testing.T) {
	cloneGraph.Call(t, [][]int{{}}).Returns([][]int{{}})
}

func TestCopiesEachNodeOnce(t *testing.T) {
	cloneGraph.Call(t, [][]int{{2, 3}, {1}, {1}}).Returns([][]int{{2, 3}, {1}, {1}})
	cloneGraph.Call(t, [][]int{{2, 3}, {1, 3}, {1, 2}}).Returns([][]int{{2, 3}, {1, 3}, {1, 2}})
}

func TestCopiesRandomGraphs(t *testing.T) {
	for rng, size := range check.Cases(200, 9) {
		graph, order := make([][]int, size), rng.Perm(size)
		for i, a := range order {
			for _, b := range problem.Shuffled(rng, order[:i])[:min(i, 1+rng.IntN(3))] {
				graph[a], graph[b] = problem.Sorted(append(graph[a], b+1)), problem.Sorted(append(graph[b], a+1))
			}
		}
		cloneGraph.Call(t, graph).Returns(graph)
	}
}

func TestLargeGraphIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		ring := problem.Slice(size, func(i int) []int { return problem.Sorted([]int{(i+size-1)%size + 1, (i+1)%size + 1}) })
		cloneGraph.Large(t, ring).Returns(ring)
		star := append([][]int{problem.Range(2, size+1)}, problem.Repeat(size-1, []int{1})...)
		cloneGraph.Large(t, star).Returns(star)
	}
}

// cloneGraph takes and returns sorted adjacency lists.
var cloneGraph = problem.Func("cloneGraph", func(graph [][]int) [][]int {
	originals := problem.Slice(len(graph), func(i int) *answer.Node { return &answer.Node{Val: i + 1} })
	neighbors := func(i int) []*answer.Node {
		return problem.Slice(len(graph[i]), func(j int) *answer.Node { return originals[graph[i][j]-1] })
	}
	for i, node := range originals {
		node.Neighbors = neighbors(i)
	}
	start := answer.UnderTest(originals[0])
	for i, node := range originals {
		if node.Val != i+1 || !slices.Equal(node.Neighbors, neighbors(i)) {
			problem.Reject("node %d of the original graph was modified", i+1)
		}
	}
	if start == nil || start.Val != 1 {
		problem.Reject("a result that isn't a copy of node 1")
	}
	return readCopy(start, originals)
})

func readCopy(start *answer.Node, originals []*answer.Node) [][]int {
	graph, copies := make([][]int, len(originals)), make([]*answer.Node, len(originals))
	for queue := []*answer.Node{start}; len(queue) > 0; queue = queue[1:] {
		switch node, i := queue[0], queue[0].Val-1; {
		case i < 0 || i >= len(originals):
			problem.Reject("a graph with the unknown value %d", node.Val)
		case node == originals[i]:
			problem.Reject("a graph that contains the original node %d instead of a copy", node.Val)
		case copies[i] == nil && slices.Contains(node.Neighbors, nil):
			problem.Reject("a graph in which node %d has a nil neighbor", node.Val)
		case copies[i] == nil:
			copies[i], queue = node, append(queue, node.Neighbors...)
			graph[i] = problem.Slice(len(node.Neighbors), func(j int) int { return node.Neighbors[j].Val })
			slices.Sort(graph[i])
		case copies[i] != node:
			problem.Reject("a graph with several copies of node %d", node.Val)
		}
	}
	return graph
}
