package heapsort

// SiftDown restores the heap property at root, whose subtrees are heaps.
func SiftDown[T any](xs []T, root int, compare func(a, b T) int) {
	for 2*root+1 < len(xs) {
		// Only the larger child can become the parent of the other one.
		child := 2*root + 1
		if child+1 < len(xs) && compare(xs[child], xs[child+1]) < 0 {
			child++
		}
		if compare(xs[root], xs[child]) >= 0 {
			return
		}

		xs[root], xs[child] = xs[child], xs[root]
		root = child
	}
}

// MakeHeap turns xs into a max-heap.
func MakeHeap[T any](xs []T, compare func(a, b T) int) {
	// Going backward from the last parent ensures that the subtrees below each root are already heaps.
	for root := len(xs)/2 - 1; root >= 0; root-- {
		SiftDown(xs, root, compare)
	}
}

// HeapSort sorts xs in place.
func HeapSort[T any](xs []T, compare func(a, b T) int) {
	MakeHeap(xs, compare)
	for end := len(xs) - 1; end > 0; end-- {
		// After this swap, xs[end:] is sorted, and the heap is xs[:end].
		xs[0], xs[end] = xs[end], xs[0]
		SiftDown(xs[:end], 0, compare)
	}
}
