package traversal_test

import (
	"fmt"
	"runtime/debug"
	"slices"
	"testing"

	. "exercises/01_data_structures/graph_bfs_dfs/go"
	"kit/check"
)

var (
	searches = map[string]func([][]int, int) []int{"BFS": BFS, "DFS": DFS}
	example  = [][]int{{1, 2}, {2, 3}, {4}, {0}, {}}
)

func expect(t *testing.T, name string, graph [][]int, start int, expected ...int) {
	t.Helper()
	before := check.Show(graph)
	what := fmt.Sprintf("%s(%s, %d)", name, before, start)
	defer check.ReportPanic(t, what)
	check.Equal(t, what, searches[name](graph, start), expected)
	if after := check.Show(graph); after != before {
		check.Fail(t, "the graph after "+name+" (rule 5)", before, after)
	}
}

func TestBreadthFirstVisitsLevelByLevel(t *testing.T) {
	expect(t, "BFS", example, 0, 0, 1, 2, 3, 4)
	expect(t, "BFS", example, 4, 4)
}

func TestDepthFirstFinishesABranchFirst(t *testing.T) {
	expect(t, "DFS", example, 0, 0, 1, 2, 4, 3)
	expect(t, "DFS", example, 4, 4)
}

func TestSelfLoopsAndDuplicateEdges(t *testing.T) {
	for _, name := range []string{"BFS", "DFS"} {
		expect(t, name, [][]int{{1}, {1, 2, 0, 2}, {2}, {0}}, 1, 1, 2, 0)
	}
}

func enter(graph [][]int, node int, order []int) []int {
	if !slices.Contains(order, node) {
		order = append(order, node)
		for _, neighbor := range graph[node] {
			order = enter(graph, neighbor, order)
		}
	}
	return order
}

func TestMatchesTheModelsOnRandomGraphs(t *testing.T) {
	for rng, size := range check.Cases(400, 12) {
		graph, start := make([][]int, size), rng.IntN(size)
		for range rng.IntN(3 * size) {
			from := rng.IntN(size)
			graph[from] = append(graph[from], rng.IntN(size))
		}
		var order []int
		for queue := []int{start}; len(queue) > 0; queue = queue[1:] {
			if !slices.Contains(order, queue[0]) {
				order, queue = append(order, queue[0]), append(queue, graph[queue[0]]...)
			}
		}
		expect(t, "BFS", graph, start, order...)
		expect(t, "DFS", graph, start, enter(graph, start, nil)...)
	}
}

func searchLarge(t *testing.T, shape string, parent func(node int) int) {
	defer debug.SetMaxStack(debug.SetMaxStack(1 << 20))
	graph, order := make([][]int, 300_000), []int{0}
	for node := 1; node < len(graph); node++ {
		graph[parent(node)], order = append(graph[parent(node)], node), append(order, node)
	}
	for _, name := range []string{"BFS", "DFS"} {
		check.Equal(t, name+" on a "+shape+" of 300,000 nodes", searches[name](graph, 0), order)
	}
}

func TestALongPathTakesLinearTimeAndNoRecursion(t *testing.T) {
	searchLarge(t, "path", func(node int) int { return node - 1 })
}

func TestManyNeighborsTakeLinearTime(t *testing.T) {
	searchLarge(t, "star", func(int) int { return 0 })
}
