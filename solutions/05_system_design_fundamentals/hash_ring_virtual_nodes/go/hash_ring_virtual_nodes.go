package ring

import (
	"cmp"
	"slices"
	"strconv"
)

// A Ring assigns keys to nodes.
type Ring struct {
	hash   func(string) uint64
	points []point
}

// New returns an empty ring that uses hash for both points and keys.
func New(hash func(string) uint64) *Ring {
	return &Ring{hash: hash}
}

// Add adds a node, or replaces its weight. A node with a weight of 0 has no points.
func (r *Ring) Add(node string, weight int) {
	r.Remove(node)
	for i := range 100 * weight {
		r.points = append(r.points, point{r.hash(node + "#" + strconv.Itoa(i)), node})
	}
	slices.SortFunc(r.points, func(a, b point) int {
		return cmp.Or(cmp.Compare(a.position, b.position), cmp.Compare(a.node, b.node))
	})
}

// Owner returns "" and false if the ring has no points.
func (r *Ring) Owner(key string) (node string, ok bool) {
	if len(r.points) == 0 {
		return "", false
	}
	return r.points[r.search(key)%len(r.points)].node, true
}

// Remove does nothing if the node is unknown.
func (r *Ring) Remove(node string) {
	r.points = slices.DeleteFunc(r.points, func(p point) bool { return p.node == node })
}

// Replicas returns a new slice, which is shorter than n if too few nodes have points. n is at least 0.
func (r *Ring) Replicas(key string, n int) []string {
	var nodes []string
	start := r.search(key)
	for i := 0; i < len(r.points) && len(nodes) < n; i++ {
		if node := r.points[(start+i)%len(r.points)].node; !slices.Contains(nodes, node) {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

type point struct {
	position uint64
	node     string
}

// search returns the number of points before the key's hash.
func (r *Ring) search(key string) int {
	i, _ := slices.BinarySearchFunc(r.points, r.hash(key), func(p point, position uint64) int {
		return cmp.Compare(p.position, position)
	})
	return i
}
