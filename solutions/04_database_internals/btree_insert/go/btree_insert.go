package btree

import (
	"iter"
	"slices"
)

// A Node is a leaf if it has no children.
type Node[K, V any] struct {
	Keys     []K           // In ascending order.
	Children []*Node[K, V] // Only in an internal node, which has one more child than keys.
	Values   []V           // Only in a leaf, which has one value for each key.
	Next     *Node[K, V]   // Only in a leaf.
}

// A Tree is an ordered map.
type Tree[K, V any] struct {
	Root    *Node[K, V] // An empty tree has one empty leaf.
	MaxKeys int         // At least 3.
	// Compare returns a negative number if a < b, a positive number if a > b, and otherwise 0.
	Compare func(a, b K) int
}

// Get returns the zero value and false if the key is missing.
func (t *Tree[K, V]) Get(key K) (value V, ok bool) {
	leaf := t.leafFor(key)
	if i, found := t.search(leaf, key); found {
		return leaf.Values[i], true
	}
	return value, false
}

// Scan returns an iterator over the entries with from <= key < to, in ascending order. The iterator
// can be used more than once. The tree doesn't change in the meantime.
func (t *Tree[K, V]) Scan(from, to K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		leaf := t.leafFor(from)
		start, _ := t.search(leaf, from)

		// The leaves form a linked list, so the scan never goes back up the tree.
		for leaf != nil {
			for i := start; i < len(leaf.Keys); i++ {
				if t.Compare(leaf.Keys[i], to) >= 0 {
					return
				}
				if !yield(leaf.Keys[i], leaf.Values[i]) {
					return
				}
			}

			leaf = leaf.Next
			start = 0
		}
	}
}

// Insert adds a key, or replaces its value.
func (t *Tree[K, V]) Insert(key K, value V) {
	t.insert(t.Root, key, value)

	// The tree only grows at the root, which keeps all leaves at the same depth.
	if len(t.Root.Keys) > t.MaxKeys {
		t.Root = &Node[K, V]{Children: []*Node[K, V]{t.Root}}
		t.Root.splitChild(0)
	}
}

func (t *Tree[K, V]) search(n *Node[K, V], key K) (int, bool) {
	return slices.BinarySearchFunc(n.Keys, key, t.Compare)
}

func (t *Tree[K, V]) childIndex(n *Node[K, V], key K) int {
	i, found := t.search(n, key)
	if found {
		// A key that equals a separator belongs to the child on its right.
		return i + 1
	}
	return i
}

func (t *Tree[K, V]) leafFor(key K) *Node[K, V] {
	n := t.Root
	for !n.isLeaf() {
		n = n.Children[t.childIndex(n, key)]
	}
	return n
}

// insert may leave n overfull, for its parent to split.
func (t *Tree[K, V]) insert(n *Node[K, V], key K, value V) {
	if !n.isLeaf() {
		i := t.childIndex(n, key)
		t.insert(n.Children[i], key, value)
		if len(n.Children[i].Keys) > t.MaxKeys {
			n.splitChild(i)
		}
		return
	}

	if i, found := t.search(n, key); found {
		n.Values[i] = value
	} else {
		n.Keys = slices.Insert(n.Keys, i, key)
		n.Values = slices.Insert(n.Values, i, value)
	}
}

func (n *Node[K, V]) isLeaf() bool {
	return len(n.Children) == 0
}

// splitChild moves the upper half of child i into a new sibling.
func (n *Node[K, V]) splitChild(i int) {
	left := n.Children[i]
	right := &Node[K, V]{}
	middle := len(left.Keys) / 2

	// The middle key becomes the separator between the two halves.
	n.Keys = slices.Insert(n.Keys, i, left.Keys[middle])
	n.Children = slices.Insert(n.Children, i+1, right)

	left.Keys, right.Keys = cut(left.Keys, middle)
	if !left.isLeaf() {
		// An internal node's keys only guide the search, so the separator moves up.
		right.Keys = right.Keys[1:]
		left.Children, right.Children = cut(left.Children, middle+1)
	} else {
		// A leaf keeps its copy of the separator, because that key has a value.
		left.Values, right.Values = cut(left.Values, middle)
		left.Next, right.Next = right, left.Next
	}
}

// cut copies the right half, because growing the left half would otherwise overwrite it.
func cut[T any](s []T, i int) (left, right []T) {
	return s[:i], slices.Clone(s[i:])
}
