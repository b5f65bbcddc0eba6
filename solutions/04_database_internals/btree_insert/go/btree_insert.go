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
		for i, _ := t.search(leaf, from); leaf != nil; leaf, i = leaf.Next, 0 {
			for ; i < len(leaf.Keys); i++ {
				if t.Compare(leaf.Keys[i], to) >= 0 || !yield(leaf.Keys[i], leaf.Values[i]) {
					return
				}
			}
		}
	}
}

// Insert adds a key, or replaces its value.
func (t *Tree[K, V]) Insert(key K, value V) {
	t.insert(t.Root, key, value)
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
		return i + 1
	}
	return i
}

func (t *Tree[K, V]) leafFor(key K) *Node[K, V] {
	n := t.Root
	for len(n.Children) > 0 {
		n = n.Children[t.childIndex(n, key)]
	}
	return n
}

// insert may leave n overfull, for its parent to split.
func (t *Tree[K, V]) insert(n *Node[K, V], key K, value V) {
	if len(n.Children) > 0 {
		i := t.childIndex(n, key)
		t.insert(n.Children[i], key, value)
		if len(n.Children[i].Keys) > t.MaxKeys {
			n.splitChild(i)
		}
	} else if i, found := t.search(n, key); found {
		n.Values[i] = value
	} else {
		n.Keys = slices.Insert(n.Keys, i, key)
		n.Values = slices.Insert(n.Values, i, value)
	}
}

func (n *Node[K, V]) splitChild(i int) {
	left, right := n.Children[i], &Node[K, V]{}
	middle := len(left.Keys) / 2
	n.Keys = slices.Insert(n.Keys, i, left.Keys[middle])
	n.Children = slices.Insert(n.Children, i+1, right)
	left.Keys, right.Keys = cut(left.Keys, middle)
	if len(left.Children) > 0 {
		right.Keys = right.Keys[1:]
		left.Children, right.Children = cut(left.Children, middle+1)
	} else {
		left.Values, right.Values = cut(left.Values, middle)
		left.Next, right.Next = right, left.Next
	}
}

// cut copies the right half, because growing the left half would otherwise overwrite it.
func cut[T any](s []T, i int) (left, right []T) {
	return s[:i], slices.Clone(s[i:])
}
