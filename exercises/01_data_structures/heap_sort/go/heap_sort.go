// # Heap sort
//
// A service that sorts untrusted input at its memory limit can't afford extra space or a slow worst
// case. Heap sort works in place and always takes O(n log n) time. It treats the slice as a binary
// tree, in which the children of index i are at 2i + 1 and 2i + 2. In a max-heap, no element is less
// than its children. Implement it yourself, without `sort`, `container/heap` or the sorting functions
// of `slices`.
//
// As in `slices.SortFunc`, `compare(a, b)` returns a negative number if `a` is less than `b`, zero if
// they are equal, and a positive number otherwise.
//
// 1. `SiftDown` assumes that the subtrees below `root` are already heaps. It swaps the element at
//    `root` with its larger child until that element is not less than its children.
// 2. `SiftDown` compares elements at most twice for each level that it visits.
// 3. `MakeHeap` turns any slice of n elements into a max-heap with at most 2n comparisons.
// 4. `HeapSort` sorts in ascending order, in O(n log n) time and with at most 2n * (floor(log2 n) +
//    1) comparisons.
// 5. All three work in place. Subslices are fine, but don't copy the elements to another array.
//
// Example: `[3, 9, 8, 1, 5]` is a heap everywhere except at index 0. `SiftDown(xs, 0, compare)` swaps
// the 3 with the 9 and then with the 5, which leaves `[9, 5, 8, 1, 3]`.
//
// How it's tested: the tests try random heaps and every slice of up to 5 elements drawn from 3
// values. They count comparisons on 1,000 elements in five input patterns, allow 64 KiB of memory for
// 30,000 elements, and time a long slice against short ones.

package heapsort

// SiftDown restores the heap property at root, whose subtrees are heaps.
func SiftDown[T any](xs []T, root int, compare func(a, b T) int) {
	panic("step 1: while a child is larger, swap with the larger child")
}

// MakeHeap turns xs into a max-heap.
func MakeHeap[T any](xs []T, compare func(a, b T) int) {
	panic("step 2: sift down every element with children, in the right order")
}

// HeapSort sorts xs in place.
func HeapSort[T any](xs []T, compare func(a, b T) int) {
	panic("step 3: build a heap, then keep moving its maximum to the end")
}
