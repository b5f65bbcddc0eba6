package btree_test

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "exercises/04_database_internals/btree_insert/go"
	"kit/check"
)

type (
	node = Node[int, int]
	tree = Tree[int, int]
)

var comparisons int

func compare(a, b int) int {
	comparisons++
	return cmp.Compare(a, b)
}

const ifScaled = ", if Compare returns -7, 0 or 7 instead of -1, 0 or 1"

func scaledCompare(a, b int) int { return 7 * cmp.Compare(a, b) }

// build returns a full tree with the keys 0, 2, 4 and so on. Each value is ten times its key.
func build(maxKeys, levels int) (*tree, int) {
	end, previous := 0, &node{}
	var subtree func(levels int) *node
	subtree = func(levels int) *node {
		n := &node{}
		if levels == 1 {
			for range maxKeys {
				n.Keys, n.Values, end = append(n.Keys, end), append(n.Values, 10*end), end+2
			}
			previous.Next, previous = n, n
			return n
		}
		n.Children = []*node{subtree(levels - 1)}
		for range maxKeys {
			n.Keys = append(n.Keys, end)
			n.Children = append(n.Children, subtree(levels-1))
		}
		return n
	}
	root := subtree(levels)
	return &tree{Root: root, MaxKeys: maxKeys, Compare: compare}, end
}

func draw(n *node, depth int) string {
	if n == nil || depth > 8 {
		return "?"
	}
	if len(n.Children) == 0 {
		return fmt.Sprint(n.Keys)
	}
	var parts []string
	for i := range max(len(n.Children), len(n.Keys)) {
		if i < len(n.Children) {
			parts = append(parts, draw(n.Children[i], depth+1))
		}
		if i < len(n.Keys) {
			parts = append(parts, strconv.Itoa(n.Keys[i]))
		}
	}
	return "(" + strings.Join(parts, " ") + ")"
}

type lookup struct {
	Value int
	Found bool
}

func get(tr *tree, key int) lookup {
	value, ok := tr.Get(key)
	return lookup{value, ok}
}

// collect returns up to limit entries, and then stops the iterator as a break statement does.
func collect(t *testing.T, scan iter.Seq2[int, int], limit int) (entries [][2]int) {
	scan(func(key, value int) bool {
		if len(entries) == limit {
			check.Fail(t, "Scan after yield returned false", "it stops", "it calls yield again")
		}
		entries = append(entries, [2]int{key, value})
		return len(entries) < limit
	})
	return entries
}

// inspect checks the invariants and the entries, and returns the number of nodes.
func inspect(t *testing.T, what string, tr *tree, model map[int]int) (nodes int) {
	require := func(ok bool, rule string) {
		if !ok {
			check.Fail(t, what, rule, check.Show(draw(tr.Root, 0)))
		}
	}
	var last *node
	leafDepth, entries := 0, 0
	var visit func(n *node, low, high, depth int)
	visit = func(n *node, low, high, depth int) {
		nodes++
		require(n != nil && depth < 20, "no nil child and no cycle")
		require(len(n.Keys) <= tr.MaxKeys, "no node has more than MaxKeys keys")
		for i, key := range n.Keys {
			require(i == 0 || n.Keys[i-1] < key, "each node's keys are strictly ascending")
			require(low <= key && key < high, "each key is between its ancestors' separators")
		}
		if len(n.Children) > 0 {
			require(len(n.Children) == len(n.Keys)+1, "an internal node has one more child than keys")
			require(len(n.Values) == 0 && n.Next == nil, "an internal node has no Values and no Next")
			require(depth == 0 || len(n.Keys) >= tr.MaxKeys/2, "internal nodes are at least half full")
			bounds := slices.Concat([]int{low}, n.Keys, []int{high})
			for i, child := range n.Children {
				visit(child, bounds[i], bounds[i+1], depth+1)
			}
			return
		}
		require(depth == 0 || len(n.Keys) >= (tr.MaxKeys+1)/2, "leaves are at least half full")
		require(len(n.Values) == len(n.Keys), "a leaf has one value for each key")
		require(last == nil || depth == leafDepth, "all leaves are at the same depth")
		require(last == nil || last.Next == n, "each leaf's Next is the leaf on its right")
		for i, key := range n.Keys {
			value, ok := model[key]
			require(ok, "every key in a leaf was inserted")
			if n.Values[i] != value {
				where := fmt.Sprintf("%s\nthe value of the key %d in the leaf %v", what, key, n.Keys)
				check.Fail(t, where, fmt.Sprint(value, ", which was last inserted for it"), fmt.Sprint(n.Values[i]))
			}
		}
		last, leafDepth, entries = n, depth, entries+len(n.Keys)
	}
	visit(tr.Root, math.MinInt, math.MaxInt, 0)
	require(last.Next == nil, "the last leaf's Next is nil")
	require(entries == len(model), "every inserted key is in a leaf")
	return nodes
}

// growth returns the number of nodes that inserting a new key must add.
func growth(tr *tree, key int) int {
	added := 1
	for n := tr.Root; ; {
		if added++; len(n.Keys) < tr.MaxKeys {
			added = 0
		}
		if len(n.Children) == 0 {
			return added
		}
		i, _ := slices.BinarySearch(n.Keys, key+1)
		n = n.Children[i]
	}
}

func insertAll(t *testing.T, maxKeys int, keys ...int) {
	insertInto(t, &tree{Root: &node{}, MaxKeys: maxKeys, Compare: compare}, "", keys)
}

// insertInto starts with an empty tree. A failure adds the note to the tree's description.
func insertInto(t *testing.T, tr *tree, note string, keys []int) {
	model, nodes := map[int]int{}, 1
	var history check.History
	history.Add("an empty tree with MaxKeys %d%s", tr.MaxKeys, note)
	defer history.ReportPanic(t)
	for i, key := range keys {
		if _, ok := model[key]; !ok {
			nodes += growth(tr, key)
		}
		model[key] = i % 17
		what := history.Add("Insert(%d, %d)", key, model[key])
		tr.Insert(key, model[key])
		check.Equal(t, "the number of nodes after "+what, inspect(t, what, tr, model), nodes)
		check.Equal(t, "Get of the same key after "+what, get(tr, key), lookup{model[key], true})
	}
	var entries [][2]int
	for _, key := range slices.Sorted(maps.Keys(model)) {
		entries = append(entries, [2]int{key, model[key]})
	}
	check.Equal(t, history.Add("Scan(-999, 999)"), collect(t, tr.Scan(-999, 999), 999), entries)
}

func TestGetFindsOnlyTheKeysThatExist(t *testing.T) {
	check.Equal(t, "Get(0) in an empty tree", get(&tree{Root: &node{}, MaxKeys: 3, Compare: compare}, 0),
		lookup{0, false})
	for levels := 1; levels <= 3; levels++ {
		tr, end := build(3, levels)
		for key := -1; key <= end; key++ {
			expected := lookup{0, false}
			if key%2 == 0 && key < end {
				expected = lookup{10 * key, true}
			}
			check.Equal(t, fmt.Sprintf("Get(%d) in %s", key, draw(tr.Root, 0)), get(tr, key), expected)
		}
	}
}

func TestScanYieldsAHalfOpenRange(t *testing.T) {
	insertAll(t, 3)
	for levels := 1; levels <= 3; levels++ {
		tr, end := build(3, levels)
		drawing := draw(tr.Root, 0)
		for from := -1; from <= end; from++ {
			var expected [][2]int
			for to := from - 2; to <= end+1; to++ {
				if key := to - 1; key >= from && key%2 == 0 && key < end {
					expected = append(expected, [2]int{key, 10 * key})
				}
				what, scan := fmt.Sprintf("Scan(%d, %d) in %s", from, to, drawing), tr.Scan(from, to)
				check.Equal(t, what, collect(t, scan, 999), expected)
				check.Equal(t, "a second loop, for up to 4 entries, over "+what,
					collect(t, scan, 4), expected[:min(4, len(expected))])
			}
		}
	}
}

func TestGetAndScanUseOnlyTheSignOfCompare(t *testing.T) {
	tr, end := build(3, 2)
	tr.Compare = scaledCompare
	where := " in " + draw(tr.Root, 0) + ifScaled
	for key := 0; key < end; key += 2 {
		check.Equal(t, fmt.Sprintf("Get(%d)%s", key, where), get(tr, key), lookup{10 * key, true})
		check.Equal(t, fmt.Sprintf("Get(%d)%s", key+1, where), get(tr, key+1), lookup{0, false})

		for _, bounds := range [][2]int{{key - 1, key + 1}, {key, key + 2}} {
			what := fmt.Sprintf("Scan(%d, %d)%s", bounds[0], bounds[1], where)
			check.Equal(t, what, collect(t, tr.Scan(bounds[0], bounds[1]), 999), [][2]int{{key, 10 * key}})
		}
	}
}

func TestScanDescendsOnceAndStopsEarly(t *testing.T) {
	tr, end := build(4, 6)
	for _, to := range []int{end/2 + 10, end} {
		comparisons = 0
		collect(t, tr.Scan(end/2, to), 10)
		check.AtMost(t, "the comparisons to read up to 10 of 12,500 entries", comparisons, 150)
	}
	// Only Next leads to the second leaf.
	tr, _ = build(3, 2)
	tr.Root.Children[1] = &node{Keys: []int{6}, Values: []int{-1}}
	check.Equal(t, "Scan(4, 9), if the next leaf can only be reached through Next",
		collect(t, tr.Scan(4, 9), 999), [][2]int{{4, 40}, {6, 60}, {8, 80}})
}

func TestInsertFillsAndUpdatesALeaf(t *testing.T) { insertAll(t, 3, 5, -1, 0, 5, 0, -1) }

func TestALeafSplitsWhenItOverflows(t *testing.T) { insertAll(t, 3, 10, 20, 30, 40, 15, 30, 5) }

func TestAnInternalNodeSplitsWhenItOverflows(t *testing.T) {
	insertAll(t, 3, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
}

func TestInvariantsHoldForAnyInsertionOrder(t *testing.T) {
	for rng, size := range check.Cases(5, 250) {
		for maxKeys := 3; maxKeys <= 8; maxKeys++ {
			var ascending, descending, repeated []int
			for i := range size {
				ascending, descending = append(ascending, i), append(descending, -i)
				repeated = append(repeated, rng.IntN(size)-size/2)
			}
			for _, keys := range [][]int{ascending, descending, rng.Perm(size), repeated} {
				insertAll(t, maxKeys, keys...)
			}
		}
	}
}

func TestInsertUsesOnlyTheSignOfCompare(t *testing.T) {
	keys := []int{5, 1, 9, 3, 7, 2, 8, 4, 6, 0, 10, 11, 12, -1, -2, 5, 3, 9}
	insertInto(t, &tree{Root: &node{}, MaxKeys: 3, Compare: scaledCompare}, ifScaled, keys)
}

func TestOnlyCompareDecidesWhichKeysAreEqual(t *testing.T) {
	tr := &Tree[[]byte, any]{Root: &Node[[]byte, any]{}, MaxKeys: 3,
		Compare: func(a, b []byte) int { return bytes.Compare(bytes.ToLower(a), bytes.ToLower(b)) }}
	for _, letter := range []byte("abcdefABCDEF") {
		tr.Insert([]byte{letter}, nil)
	}
	count := 0
	for key := range tr.Scan(nil, []byte("z")) {
		_, upper := tr.Get(bytes.ToUpper(key))
		_, lower := tr.Get(bytes.ToLower(key))
		check.Equal(t, "whether Get finds a nil value under either case of its key", upper && lower, true)
		count++
		check.AtMost(t, "the entries after inserting a to f and A to F, ignoring case", count, 6)
	}
}

func TestNodesAreSearchedWithBinarySearch(t *testing.T) {
	for _, key := range []int{1, 125_251, 250_501, 375_751, 500_999} {
		tr, _ := build(500, 2)
		for _, key := range []int{key - 1, key} {
			comparisons = 0
			tr.Get(key)
			check.AtMost(t, fmt.Sprintf("the comparisons in Get(%d)", key), comparisons, 80)
		}
		for _, key := range []int{key - 1, key, key + 2} {
			comparisons = 0
			tr.Insert(key, 0)
			check.AtMost(t, fmt.Sprintf("the comparisons in Insert(%d, 0)", key), comparisons, 80)
		}
	}
}
