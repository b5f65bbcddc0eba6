package lru

// A Cache can hold any key and value, including zero values.
type Cache[K comparable, V any] struct {
	capacity int
	nodes    map[K]*node[K, V]
	// root is the sentinel of a circular list. The newest entry follows it, and the oldest precedes it.
	root node[K, V]
}

// New returns an empty cache. capacity is at least 1.
func New[K comparable, V any](capacity int) *Cache[K, V] {
	c := &Cache[K, V]{capacity: capacity, nodes: map[K]*node[K, V]{}}
	c.root.prev, c.root.next = &c.root, &c.root
	return c
}

// Put inserts a key, or replaces its value.
func (c *Cache[K, V]) Put(key K, value V) {
	c.Remove(key)
	if len(c.nodes) == c.capacity {
		c.Remove(c.root.prev.key)
	}
	n := &node[K, V]{key: key, value: value}
	c.nodes[key] = n
	c.pushFront(n)
}

// Get returns the zero value and false if the key is missing.
func (c *Cache[K, V]) Get(key K) (value V, ok bool) {
	n, ok := c.nodes[key]
	if !ok {
		return value, false
	}
	n.unlink()
	c.pushFront(n)
	return n.value, true
}

// Len returns the number of entries.
func (c *Cache[K, V]) Len() int {
	return len(c.nodes)
}

// Remove deletes a key, and reports whether it was present.
func (c *Cache[K, V]) Remove(key K) bool {
	n, ok := c.nodes[key]
	if ok {
		n.unlink()
		delete(c.nodes, key)
	}
	return ok
}

type node[K comparable, V any] struct {
	key        K
	value      V
	prev, next *node[K, V]
}

func (n *node[K, V]) unlink() {
	n.prev.next, n.next.prev = n.next, n.prev
}

func (c *Cache[K, V]) pushFront(n *node[K, V]) {
	n.prev, n.next = &c.root, c.root.next
	n.prev.next, n.next.prev = n, n
}
