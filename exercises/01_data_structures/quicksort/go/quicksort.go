// # Quicksort with three-way partitioning
//
// Quicksort picks a pivot, moves smaller elements before it and greater ones after it, and repeats on
// both sides. The textbook version has three problems with real data: columns with few distinct
// values, input that is already sorted, and recursion that gets as deep as the input is long. Write
// one that handles all three, without `sort`, `container/heap` or the sorting functions of `slices`.
//
// As in `slices.SortFunc`, `compare(a, b)` returns a negative number if `a` is less than `b`, zero if
// they are equal, and a positive number otherwise.
//
// 1. `Partition` reorders `xs` into three parts: the elements that are less than, equal to and
//    greater than the one at index `pivot`. It returns `low` and `high` such that `xs[low:high]` is
//    the equal part.
// 2. `Partition` makes at most two comparisons per element. One is enough if you keep its result.
// 3. `Quicksort` sorts in ascending order. Both functions work in place, so don't copy the elements
//    to other slices.
// 4. For n elements that are sorted, reversed, random or all equal, or that have few distinct values,
//    `Quicksort` makes at most 4n * ceil(log2 n) comparisons.
// 5. The recursion depth is O(log n), even if every pivot is the worst possible one.
//
// Example: for `xs = [5, 9, 4, 5, 1, 7]`, `Partition(xs, 3, compare)` uses 5 as the pivot and returns
// `(2, 4)`. It may leave `[4, 1, 5, 5, 7, 9]`, but the order within each side is up to you.
//
// How it's tested: the tests try every slice of up to 5 elements drawn from 3 values. They count
// comparisons on 2,000 elements, and allow 64 KiB of memory for 30,000. For rule 5, 200 adversarial
// elements choose their comparison results so that every pivot is bad, and your calls may nest 25
// deep (M. D. McIlroy, "A Killer Adversary for Quicksort", 1999).

package quicksort

// Partition groups the elements around xs[pivot], and returns the bounds of those that equal it.
func Partition[T any](xs []T, pivot int, compare func(a, b T) int) (low, high int) {
	panic("step 1: grow the three parts until every element is in one")
}

// Quicksort sorts xs in place.
func Quicksort[T any](xs []T, compare func(a, b T) int) {
	panic("step 2: partition, recurse into the shorter side, and loop on the other")
}
