package problem

import (
	"io/fs"
	"testing"
)

// SortInputs returns five slices of length n: ascending, descending, shuffled, all equal, and shuffled
// with three distinct values.
func SortInputs(n int) [][]int {
	ascending := Range(0, n)
	shuffled := Shuffled(Rand(), ascending)
	fewDistinct := Slice(n, func(i int) int { return shuffled[i] % 3 })
	return [][]int{ascending, Reversed(ascending), shuffled, Repeat(n, 7), fewDistinct}
}

// ShortSortInputs returns every slice of up to maxLength elements drawn from three values, starting with
// the empty one. No two of the values differ by 1, so [Subtract] never returns -1 or 1 for them.
func ShortSortInputs(maxLength int) [][]int {
	return append([][]int{{}}, AllSlices(maxLength, 0, 2, 4)...)
}

// Subtract is a comparison function. Unlike cmp.Compare, it also returns numbers other than -1, 0 and 1.
func Subtract(a, b int) int { return a - b }

// CompareAtMost returns a function like [Subtract] that fails the running call after limit comparisons.
func CompareAtMost(limit int) func(a, b int) int {
	comparisons := 0
	return func(a, b int) int {
		if comparisons++; comparisons > limit {
			OverBudget("made more than %s comparisons", withCommas(limit))
		}
		return Subtract(a, b)
	}
}

// ForbidLibrarySorts is [ForbidNames] for the standard library's sorts and its heap.
func ForbidLibrarySorts(t testing.TB, sources fs.FS) {
	t.Helper()
	ForbidNames(t, sources, "no sort or heap from the standard library", "sort.*", "slices.Sort*", "container/heap.*")
}
