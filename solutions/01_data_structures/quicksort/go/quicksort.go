package quicksort

// Partition groups the elements around xs[pivot], and returns the bounds of those that equal it.
func Partition[T any](xs []T, pivot int, compare func(a, b T) int) (low, high int) {
	// The swaps will move the pivot, so keep its value.
	value := xs[pivot]

	// Invariant: xs[:low] is less, xs[low:next] is equal, and xs[high:] is greater.
	low, high = 0, len(xs)
	for next := 0; next < high; {
		switch order := compare(xs[next], value); {
		case order < 0:
			xs[low], xs[next] = xs[next], xs[low]
			low++
			next++
		case order > 0:
			// The element that arrives from the end hasn't been examined, so next stays.
			high--
			xs[high], xs[next] = xs[next], xs[high]
		default:
			next++
		}
	}
	return low, high
}

// Quicksort sorts xs in place.
func Quicksort[T any](xs []T, compare func(a, b T) int) {
	for len(xs) > 1 {
		low, high := Partition(xs, len(xs)/2, compare)

		// The shorter side has at most half of the elements, which limits the depth to log2 n.
		shorter, longer := xs[:low], xs[high:]
		if len(shorter) > len(longer) {
			shorter, longer = longer, shorter
		}
		Quicksort(shorter, compare)
		xs = longer
	}
}
