package mergesort

import "slices"

// Merge merges two sorted slices into one.
func Merge[T any](left, right []T, compare func(a, b T) int) []T {
	merged := make([]T, 0, len(left)+len(right))
	for len(left) > 0 && len(right) > 0 {
		// Taking the left element on a tie keeps the sort stable.
		if compare(left[0], right[0]) <= 0 {
			merged = append(merged, left[0])
			left = left[1:]
		} else {
			merged = append(merged, right[0])
			right = right[1:]
		}
	}

	// One side is empty, and the rest of the other is already sorted.
	merged = append(merged, left...)
	return append(merged, right...)
}

// MergeSort returns a sorted copy of xs.
func MergeSort[T any](xs []T, compare func(a, b T) int) []T {
	if len(xs) < 2 {
		return slices.Clone(xs)
	}

	// Splitting in the middle gives log2 n levels, each of which merges n elements.
	middle := len(xs) / 2
	left := MergeSort(xs[:middle], compare)
	right := MergeSort(xs[middle:], compare)
	return Merge(left, right, compare)
}
