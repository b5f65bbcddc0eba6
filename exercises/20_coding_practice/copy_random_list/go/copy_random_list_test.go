package randomlist_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/copy_random_list/go"
	"kit/check"
	"kit/problem"
)

const none = -1

func copies(t *testing.T, list ...[]int) {
	t.Helper()
	copyRandomList.Call(t, list).Returns(list)
}

func TestEmptyListStaysEmpty(t *testing.T) {
	copies(t)
}

func TestCopiesListsWithoutRandomPointers(t *testing.T) {
	copies(t, []int{1, none})
	copies(t, []int{1, none}, []int{0, none})
}

func TestRandomMayPointAnywhere(t *testing.T) {
	copies(t, []int{1, 0})
	copies(t, []int{1, 2}, []int{2, 0}, []int{3, 0})
}

func TestValuesMayRepeat(t *testing.T) {
	copies(t, []int{7, 1}, []int{7, none})
	copies(t, []int{7, 1}, []int{7, none}, []int{7, 0})
}

func TestCopiesRandomLists(t *testing.T) {
	for rng, size := range check.Cases(200, 12) {
		copies(t, problem.Slice(size, func(int) []int { return []int{rng.IntN(5) - 2, rng.IntN(size+1) - 1} })...)
	}
}

func TestLongListIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 64_000, "nodes") {
		mirrored := problem.Slice(size, func(i int) []int { return []int{i, size - 1 - i} })
		copyRandomList.Large(t, mirrored).Returns(mirrored)
		allEqual := problem.Slice(size, func(i int) []int { return []int{7, (i + size/2) % size} })
		copyRandomList.Large(t, allEqual).Returns(allEqual)
	}
}

// copyRandomList takes and returns each node as its value and the index that Random points to.
var copyRandomList = problem.Func("copyRandomList", func(list [][]int) [][]int {
	originals := make([]answer.Node, len(list))
	at := func(i int) *answer.Node {
		if i == none || i == len(list) {
			return nil
		}
		return &originals[i]
	}
	original := func(i int) answer.Node { return answer.Node{Val: list[i][0], Next: at(i + 1), Random: at(list[i][1])} }
	for i := range originals {
		originals[i] = original(i)
	}

	head := answer.UnderTest(at(0))
	for i := range originals {
		if originals[i] != original(i) {
			problem.Reject("the original node at index %d was modified", i)
		}
		originals[i].Val = isOriginal
	}
	return readCopy(head, len(list))
})

// isOriginal replaces the values of the original nodes after the call, to tell them from the copies.
const isOriginal = math.MinInt

func readCopy(head *answer.Node, length int) [][]int {
	nodes, indexOf := make([]*answer.Node, 0, length), make(map[*answer.Node]int, length+1)
	for node := head; node != nil; node = node.Next {
		if node.Val == isOriginal {
			problem.Reject("a list with an original node at index %d", len(nodes))
		}
		if _, isRepeated := indexOf[node]; isRepeated {
			problem.Reject("a list whose Next pointers form a cycle")
		}
		indexOf[node] = len(nodes)
		nodes = append(nodes, node)
	}

	indexOf[nil] = none
	return problem.Slice(len(nodes), func(i int) []int {
		target, isInCopy := indexOf[nodes[i].Random]
		if !isInCopy && nodes[i].Random.Val == isOriginal {
			problem.Reject("a list in which Random at index %d points to an original node", i)
		} else if !isInCopy {
			problem.Reject("a list in which Random at index %d points to a node outside the list", i)
		}
		return []int{nodes[i].Val, target}
	})
}
