package ring

import (
	"cmp"
	"slices"
)

// A Point is a node's place on the ring.
type Point struct {
	Position uint64
	Node     string
}

// Owner returns the node that owns a hash. The ring is sorted by position, and positions are unique.
func Owner(ring []Point, hash uint64) (node string, ok bool) {
	if len(ring) == 0 {
		return "", false
	}
	i, _ := slices.BinarySearchFunc(ring, hash, func(p Point, hash uint64) int {
		return cmp.Compare(p.Position, hash)
	})
	return ring[i%len(ring)].Node, true
}
