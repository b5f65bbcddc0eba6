package friends

import (
	"cmp"
	"slices"
)

func earliestAcq(logs [][]int, n int) int {
	friends := newUnionFind(n)
	byTime := func(a, b []int) int { return cmp.Compare(a[0], b[0]) }
	for _, entry := range slices.SortedFunc(slices.Values(logs), byTime) {
		friends.union(entry[1], entry[2])
		if friends.groups == 1 {
			return entry[0]
		}
	}
	return -1
}

type unionFind struct {
	parent []int
	size   []int // Only a root's size is up to date.
	groups int
}

func newUnionFind(n int) *unionFind {
	u := &unionFind{parent: make([]int, n), size: make([]int, n), groups: n}
	for i := range n {
		u.parent[i], u.size[i] = i, 1
	}
	return u
}

func (u *unionFind) find(i int) int {
	for u.parent[i] != i {
		i = u.parent[i]
	}
	return i
}

func (u *unionFind) union(a, b int) {
	a, b = u.find(a), u.find(b)
	if a == b {
		return
	}
	if u.size[a] < u.size[b] {
		a, b = b, a
	}
	u.parent[b] = a
	u.size[a] += u.size[b]
	u.groups--
}
