// # Merge sort
//
// A page lists orders sorted by customer. When the user clicks "amount", they expect orders with
// equal amounts to stay sorted by customer. That requires a *stable* sort, such as merge sort.
// Implement it yourself, without `sort`, `container/heap` or the sorting functions of `slices`.
//
// As in `slices.SortFunc`, `compare(a, b)` returns a negative number if `a` is less than `b`, zero if
// they are equal, and a positive number otherwise.
//
// 1. `Merge` takes two sorted slices and returns a sorted slice of all their elements.
// 2. Among equal elements, those from `left` come first, and each side keeps its original order.
// 3. `Merge` takes linear time, and makes at most `len(left) + len(right)` comparisons.
// 4. `MergeSort` returns a new slice with the elements in ascending order. Equal elements keep their
//    relative order.
// 5. For any n elements, `MergeSort` takes O(n log n) time and at most n * ceil(log2 n) comparisons.
// 6. Neither function writes to its arguments, not even to their spare capacity.
//
// Example: merging `[1, 4, 6]` and `[2, 4, 9]` returns `[1, 2, 4, 4, 6, 9]`, where the first 4 is
// from `left`. To sort `[5, 2, 8, 1]`, merge `[5]` with `[2]` and `[8]` with `[1]`, then merge the
// results.
//
// How it's tested: every slice of up to 5 elements drawn from 3 values is compared with a stable
// sort. In a failure, "2a" and "2b" are equal elements, and the letter only tells them apart.
// Comparisons are counted on up to 1,000 elements in five input patterns, and long slices are timed
// against short ones.

package mergesort

// Merge merges two sorted slices into one.
func Merge[T any](left, right []T, compare func(a, b T) int) []T {
	panic("step 1: repeatedly take the smaller of the two front elements")
}

// MergeSort returns a sorted copy of xs.
func MergeSort[T any](xs []T, compare func(a, b T) int) []T {
	panic("step 2: sort each half, then merge the halves")
}
