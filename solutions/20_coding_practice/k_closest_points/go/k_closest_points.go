package closest

import (
	"container/heap"
	"slices"
)

func kClosest(points [][]int, k int) [][]int {
	kept := farthestFirst(slices.Clone(points[:k]))
	heap.Init(&kept)

	for _, point := range points[k:] {
		// A new point only has to beat the farthest one that is kept.
		if squaredDistance(point) < squaredDistance(kept[0]) {
			kept[0] = point
			heap.Fix(&kept, 0)
		}
	}
	return kept
}

// squaredDistance has the same order as the distance, and needs no floating-point numbers.
func squaredDistance(point []int) int {
	x, y := point[0], point[1]
	return x*x + y*y
}

// farthestFirst is a max-heap of points.
type farthestFirst [][]int

func (h farthestFirst) Len() int           { return len(h) }
func (h farthestFirst) Less(i, j int) bool { return squaredDistance(h[i]) > squaredDistance(h[j]) }
func (h farthestFirst) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *farthestFirst) Push(x any)        { *h = append(*h, x.([]int)) }

func (h *farthestFirst) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
