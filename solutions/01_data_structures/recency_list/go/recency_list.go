package recency

// A Node is the caller's handle for one value.
type Node[T any] struct {
	value        T
	newer, older *Node[T]
}

// A List orders values by their last use.
type List[T any] struct {
	// The sentinel closes the list into a ring: its older link leads to the newest node, and its
	// newer link to the oldest. Only a removed node has nil links.
	sentinel *Node[T]
}

// New returns an empty list.
func New[T any]() *List[T] {
	sentinel := &Node[T]{}
	sentinel.newer, sentinel.older = sentinel, sentinel
	return &List[T]{sentinel: sentinel}
}

// Push adds a value as the newest.
func (l *List[T]) Push(value T) *Node[T] {
	node := &Node[T]{value: value}
	l.linkAsNewest(node)
	return node
}

// Values lists the values from newest to oldest.
func (l *List[T]) Values() []T {
	var values []T
	for node := l.sentinel.older; node != l.sentinel; node = node.older {
		values = append(values, node.value)
	}
	return values
}

// Remove removes a node, and reports whether it was in the list.
func (l *List[T]) Remove(node *Node[T]) bool {
	if node.newer == nil {
		return false
	}

	// Thanks to the sentinel, every node has two neighbors, so the ends need no special case.
	node.newer.older = node.older
	node.older.newer = node.newer

	// Mark the node as removed. This also stops the caller's handle from keeping other nodes alive.
	node.newer, node.older = nil, nil
	return true
}

// PopOldest removes the least recently used value.
func (l *List[T]) PopOldest() (value T, ok bool) {
	oldest := l.sentinel.newer
	if oldest == l.sentinel {
		return value, false
	}

	l.Remove(oldest)
	return oldest.value, true
}

// Touch makes a node the newest, and reports whether it is in the list.
func (l *List[T]) Touch(node *Node[T]) bool {
	if !l.Remove(node) {
		return false
	}

	// Relink the same node instead of pushing a copy, so that the caller's handle stays valid.
	l.linkAsNewest(node)
	return true
}

func (l *List[T]) linkAsNewest(node *Node[T]) {
	node.newer, node.older = l.sentinel, l.sentinel.older
	node.newer.older = node
	node.older.newer = node
}
