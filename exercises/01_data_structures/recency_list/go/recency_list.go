// # Implement a doubly linked list
//
// A cache that evicts its least recently used entry has to keep its entries ordered by last use.
// Every access moves an entry from somewhere in the middle to one end. A slice would have to shift
// the other entries, but a doubly linked list only updates a few pointers. Implement `List`.
//
// 1. `Push` adds a value as the newest and returns its node. Values may repeat.
// 2. `Values` returns a new slice of the values, from newest to oldest.
// 3. `Remove` removes a node, wherever it is.
// 4. `PopOldest` removes the oldest node and returns its value. For an empty list, it returns the
//    zero value and false.
// 5. `Touch` makes a node the newest. The caller can keep using the same node afterward.
// 6. If a node has already been removed or popped, `Touch` and `Remove` change nothing and return
//    false. Otherwise, they return true. You are only given nodes that came from this list.
// 7. Every method except `Values` takes O(1) time.
// 8. Keep the order in your own nodes' pointers, without a slice, a map or `container/list`.
// 9. The list doesn't keep removed nodes in memory.
//
// Example: after pushing "a", "b" and "c", the order is c, b, a. Touching the node of "a" makes it
// a, c, b. Then `PopOldest` returns "b".
//
// Before you start, draw three nodes with two arrows between each pair of neighbors. Which arrows
// change when you remove the middle node? What about the first node, or the only one?
//
// How it's tested: sequences of calls are compared with a model. In a failure, `n0` is the first
// node that was pushed. The tests also inspect your fields, measure memory, and use a list of
// 200,000 nodes.

package recency

// A Node is the caller's handle for one value.
type Node[T any] struct {
	value        T
	newer, older *Node[T]
}

// A List orders values by their last use.
type List[T any] struct {
	// Add your fields here. You may also change Node.
}

// New returns an empty list.
func New[T any]() *List[T] {
	panic("step 1: keep track of both ends of the list")
}

// Push adds a value as the newest.
func (l *List[T]) Push(value T) *Node[T] {
	panic("step 2: create a node and link it as the newest")
}

// Values lists the values from newest to oldest.
func (l *List[T]) Values() []T {
	panic("step 3: follow the links from the newest node")
}

// Remove removes a node, and reports whether it was in the list.
func (l *List[T]) Remove(node *Node[T]) bool {
	panic("step 4: link the node's neighbors to each other")
}

// PopOldest removes the least recently used value.
func (l *List[T]) PopOldest() (value T, ok bool) {
	panic("step 5: remove the node at the other end")
}

// Touch makes a node the newest, and reports whether it is in the list.
func (l *List[T]) Touch(node *Node[T]) bool {
	panic("step 6: unlink the node, then link it as the newest")
}
