// # B+ tree insertion and range scans
//
// PostgreSQL's default indexes and the tables in InnoDB and SQLite are all B+ trees. Each node fills a page
// and holds hundreds of keys, so finding one row in a billion takes only three or four page reads. All
// entries are stored in the leaves. Internal nodes hold only separator keys that guide the search.
//
// Implement `Get`, `Scan` and `Insert`. The tests build and inspect trees directly, so keep all of your data
// in the existing fields. You may use the `slices` and `sort` packages.
//
// 1. Child `i` of an internal node holds the keys from `Keys[i-1]` (inclusive) to `Keys[i]` (exclusive).
// 2. A node splits in half when it has more than `MaxKeys` keys, and only then.
// 3. Except for the root, every leaf holds at least half of `MaxKeys` rounded up, and every internal node at
//    least half rounded down.
// 4. In a split, a leaf copies the separator up to its parent, whereas an internal node moves it up.
// 5. When the root splits, a new root is added above it, so all leaves stay at the same depth.
// 6. Each leaf's `Next` is the leaf on its right, or nil in the last leaf.
// 7. `Scan` descends the tree once and then follows `Next`.
// 8. It stops working as soon as the range ends or the caller leaves the loop.
// 9. `Get` and `Insert` use binary search within a node. In a tree with two levels and up to 500 keys per
//    node, each may call `Compare` at most 80 times, even if a leaf splits.
//
// Example with a `MaxKeys` of 3, inserting 1 to 10 in order:
//
// ```text
// after 3    [1 2 3]
// after 4    ([1 2] 3 [3 4])
// after 10   (([1 2] 3 [3 4] 5 [5 6]) 7 ([7 8] 9 [9 10]))
// ```
//
// Here `([1 2] 3 [3 4])` is an internal node with the key 3 and two leaves. When the node with the keys 3, 5,
// 7, 9 splits, you may move up either the second key or the third.
//
// How it's tested: `Get` and `Scan` run on ready-made trees first. Then the tests insert ascending,
// descending, random and repeated keys for each `MaxKeys` from 3 to 8, and check every node after each
// insert. They also count comparisons.

package btree

import "iter"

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
	panic("step 1: descend to the key's leaf, and search it")
}

// Scan returns an iterator over the entries with from <= key < to, in ascending order. The iterator
// can be used more than once. The tree doesn't change in the meantime.
func (t *Tree[K, V]) Scan(from, to K) iter.Seq2[K, V] {
	panic("step 2: find the first entry, and follow the leaves")
}

// Insert adds a key, or replaces its value.
func (t *Tree[K, V]) Insert(key K, value V) {
	panic("step 3: insert into a leaf, and split overfull nodes on the way back up")
}
