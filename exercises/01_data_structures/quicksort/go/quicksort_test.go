package quicksort_test

import (
	"cmp"
	"embed"
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"

	answer "exercises/01_data_structures/quicksort/go"
	"kit/check"
	"kit/problem"
)

//go:embed [^._]*.go
var sources embed.FS

const partitionCall, sortCall = "Partition(%s, %s, compare)", "Quicksort(%s, compare)"

var quicksort = problem.Func(sortCall, func(xs []int) { answer.Quicksort(xs, problem.Subtract) })

func TestPartitionsIntoThreeParts(t *testing.T) {
	partitions(t, []int{5, 9, 4, 5, 1, 7}, 3, math.MaxInt)
	for _, xs := range problem.AllSlices(5, 0, 2, 4) {
		for pivot := range xs {
			partitions(t, xs, pivot, math.MaxInt)
		}
	}
	for rng, size := range check.Cases(200, 30) {
		partitions(t, problem.Ints(rng, size, -5, 5), rng.IntN(size), math.MaxInt)
	}
}

func TestPartitionKeepsEveryElement(t *testing.T) {
	partition := problem.Func(partitionCall+", by first letter", func(xs []string, pivot int) {
		answer.Partition(xs, pivot, byFirstLetter)
	})
	words := []string{"pear", "fig", "plum", "yam", "peach"}
	partition.Call(t, words, 2).ReturnsInAnyOrder(words)
}

func TestPartitionMakesAtMostTwoComparisonsPerElement(t *testing.T) {
	for _, xs := range problem.SortInputs(100) {
		for _, pivot := range []int{0, 50, 99} {
			partitions(t, xs, pivot, 200)
		}
	}
}

func TestSorts(t *testing.T) {
	for _, xs := range problem.ShortSortInputs(5) {
		quicksort.Call(t, xs).Returns(problem.Sorted(xs))
	}
	for rng, size := range check.Cases(200, 70) {
		xs := problem.Ints(rng, size, -30, 30)
		quicksort.Call(t, xs).Returns(problem.Sorted(xs))
	}
	quicksort := problem.Func(sortCall, func(xs []string) { answer.Quicksort(xs, strings.Compare) })
	quicksort.Call(t, []string{"pear", "fig", "plum"}).Returns([]string{"fig", "pear", "plum"})
}

func TestDoesNotUseALibrarySort(t *testing.T) {
	quicksort.Call(t, []int{2, 1}).Returns([]int{1, 2})
	problem.ForbidLibrarySorts(t, sources)
}

func TestCommonInputsTakeNLogNComparisons(t *testing.T) {
	const n, levels = 2_000, 11
	quicksort := problem.Func(sortCall, func(xs []int) { answer.Quicksort(xs, problem.CompareAtMost(4*n*levels)) })
	for _, xs := range problem.SortInputs(n) {
		quicksort.Large(t, xs).Returns(problem.Sorted(xs))
	}
}

func TestWorksInPlace(t *testing.T) {
	xs := problem.Repeat(10_000, 2, 1, 0)
	partition := problem.Func(partitionCall, func(xs []int, pivot int) (int, int) {
		return answer.Partition(xs, pivot, problem.Subtract)
	})
	partition.Large(t, xs, 1).MaxKiB(64).Returns(10_000, 20_000)
	quicksort.Large(t, xs).MaxKiB(64).Returns(problem.Sorted(xs))
}

func TestRecursionStaysShallowWithBadPivots(t *testing.T) {
	quicksort := problem.Func("Quicksort on %s adversarial elements that make every pivot the %s", sortAdversary)
	quicksort.Large(t, 200, "smallest").Returns("sorted")
	quicksort.Large(t, 200, "largest").Returns("sorted")
}

func byFirstLetter(a, b string) int { return int(a[0]) - int(b[0]) }

func partitions(t *testing.T, xs []int, pivot, maxComparisons int) {
	t.Helper()
	value, sorted := xs[pivot], problem.Sorted(xs)
	bySide := func(a, b int) int { return cmp.Compare(a, value) - cmp.Compare(b, value) }
	partition := problem.Func(partitionCall, func(xs []int, pivot int) (low, high int) {
		low, high = answer.Partition(xs, pivot, problem.CompareAtMost(maxComparisons))
		if !slices.Equal(problem.Sorted(xs), sorted) || !slices.IsSortedFunc(xs, bySide) {
			problem.Reject("left %s, which isn't the input partitioned around %d", check.Show(xs), value)
		}
		return low, high
	})

	low, _ := slices.BinarySearch(sorted, value)
	high, _ := slices.BinarySearch(sorted, value+1)
	partition.Call(t, xs, pivot).Returns(low, high)
}

// sortAdversary fixes each element's value as late as possible, and makes each likely pivot an extreme.
func sortAdversary(n int, extreme string) string {
	const maxDepth = 25
	undecided, decided, candidate := n, 0, -1
	values := problem.Repeat(n, undecided)
	order := func(a, b int) int {
		if extreme == "largest" {
			return values[b] - values[a]
		}
		return values[a] - values[b]
	}

	var frames [64]uintptr
	ownDepth := runtime.Callers(0, frames[:])
	xs := problem.Range(0, n)
	answer.Quicksort(xs, func(a, b int) int {
		// This function's own frame doesn't count.
		if runtime.Callers(ownDepth+1+maxDepth, frames[:1]) > 0 {
			problem.OverBudget("the calls nested more than %d deep", maxDepth)
		}

		if values[a] == undecided && values[b] == undecided {
			if a == candidate {
				values[a] = decided
			} else {
				values[b] = decided
			}
			decided++
		}
		if values[a] == undecided {
			candidate = a
		} else if values[b] == undecided {
			candidate = b
		}
		return order(a, b)
	})

	if !slices.IsSortedFunc(xs, order) || !slices.Equal(problem.Sorted(xs), problem.Range(0, n)) {
		return "not sorted"
	}
	return "sorted"
}
