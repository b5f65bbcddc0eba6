// # Consistent hashing with virtual nodes and replicas
//
// Cache nodes come and go, and some are bigger than others. All of your servers must agree on which node
// owns a key, even if they learned about the nodes in a different order. Implement `Ring`. Only one
// goroutine uses it, and any string can be a node's name.
//
// 1. `Add` gives a node `100 * weight` points (virtual nodes) on the ring, numbered from 0.
// 2. The position of point 5 of node "a" is the hash of the string "a#5".
// 3. Points are ordered by position and then by node name. Points that collide all stay on the ring.
// 4. `Remove` removes all of a node's points and no others.
// 5. `Owner` returns the node of the first point whose position is greater than or equal to the key's hash,
//    wrapping around from the last point to the first.
// 6. `Replicas` returns the first `n` distinct nodes that it encounters as it continues around the ring from
//    that same point.
// 7. Both lookups hash only the key.
// 8. Both lookups find their first point in O(log n) time, so they must not scan, sort or copy the ring.
//
// Example, with fewer points: node "a" is at 10 and 30, "b" is at 20 and 90, and "c" is at 60. Starting from
// hash 70, a lookup encounters b, a, b, a, c. The key's owner is "b", and its three replicas are b, a and c.
//
// How it's tested: lookups are compared with a linear scan, including with a hash function that has only 64
// possible values. On a ring of 200,000 points, a lookup may allocate 10 kB. The time per lookup is compared
// on small and large rings. You may use the `slices` and `sort` packages.

package ring

// A Ring assigns keys to nodes.
type Ring struct {
	// Add your fields here.
}

// New returns an empty ring that uses hash for both points and keys.
func New(hash func(string) uint64) *Ring {
	panic("step 1: set up an empty ring")
}

// Add adds a node, or replaces its weight. A node with a weight of 0 has no points.
func (r *Ring) Add(node string, weight int) {
	panic("step 2: put the node's points on the ring")
}

// Owner returns "" and false if the ring has no points.
func (r *Ring) Owner(key string) (node string, ok bool) {
	panic("step 3: find the key's first point")
}

// Remove does nothing if the node is unknown.
func (r *Ring) Remove(node string) {
	panic("step 4: remove the node's points")
}

// Replicas returns a new slice, which is shorter than n if too few nodes have points. n is at least 0.
func (r *Ring) Replicas(key string, n int) []string {
	panic("step 5: collect distinct nodes in ring order")
}
