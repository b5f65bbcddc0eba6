package mergesort_test

import (
	"embed"
	"fmt"
	"math/bits"
	"slices"
	"testing"

	answer "exercises/01_data_structures/merge_sort/go"
	"kit/check"
	"kit/problem"
)

//go:embed [^._]*.go
var sources embed.FS

const mergeCall, sortCall = "Merge(%s, %s, compare)", "MergeSort(%s, compare)"

var merge = problem.Func(mergeCall, func(left, right []int) []int {
	return answer.Merge(left, right, problem.Subtract)
})

var mergeSort = problem.Func(sortCall, func(xs []int) []int { return answer.MergeSort(xs, problem.Subtract) })

func TestMergesTwoSortedSlices(t *testing.T) {
	merge.Call(t, []int{1, 4, 6}, []int{2, 4, 9}).Returns([]int{1, 2, 4, 4, 6, 9})
	for _, left := range sortedRuns() {
		for _, right := range sortedRuns() {
			merge.Call(t, left, right).Returns(problem.Sorted(slices.Concat(left, right)))
		}
	}
}

func TestMergeTakesEqualElementsFromTheLeftFirst(t *testing.T) {
	merge := problem.Func(mergeCall, func(left, right []string) []string { return answer.Merge(left, right, byDigit) })
	for _, left := range sortedRuns() {
		for _, right := range sortedRuns() {
			both := tagged(slices.Concat(left, right))
			merge.Call(t, both[:len(left)], both[len(left):]).Returns(problem.Sorted(both))
		}
	}
}

func TestMergeMakesOneComparisonPerElement(t *testing.T) {
	merge := problem.Func(mergeCall, func(left, right []int) []int {
		return answer.Merge(left, right, problem.CompareAtMost(len(left)+len(right)))
	})
	evens := problem.Slice(50, func(i int) int { return 2 * i })
	runs := [][]int{evens, problem.Range(0, 99), problem.Repeat(50, -1)}
	for _, left := range runs {
		for _, right := range runs {
			merge.Call(t, left, right).Returns(problem.Sorted(slices.Concat(left, right)))
		}
	}
}

func TestSorts(t *testing.T) {
	mergeSort.Call(t, []int{5, 2, 8, 1}).Returns([]int{1, 2, 5, 8})
	for _, xs := range problem.ShortSortInputs(5) {
		mergeSort.Call(t, xs).Returns(problem.Sorted(xs))
	}
	for rng, size := range check.Cases(200, 70) {
		xs := problem.Ints(rng, size, -50, 50)
		mergeSort.Call(t, xs).Returns(problem.Sorted(xs))
	}
}

func TestTheSortIsStable(t *testing.T) {
	mergeSort := problem.Func(sortCall, func(xs []string) []string { return answer.MergeSort(xs, byDigit) })
	inputs := problem.ShortSortInputs(5)
	for rng, size := range check.Cases(100, 26) {
		inputs = append(inputs, problem.Ints(rng, size, 0, 4))
	}
	for _, xs := range inputs {
		mergeSort.Call(t, tagged(xs)).Returns(problem.Sorted(tagged(xs)))
	}
}

func TestLeavesTheArgumentsAlone(t *testing.T) {
	merge := problem.Func(mergeCall, func(left, right []int) []int {
		defer rejectWrites(&left)()
		defer rejectWrites(&right)()
		return answer.Merge(left, right, problem.Subtract)
	})
	for _, left := range sortedRuns() {
		for _, right := range sortedRuns() {
			merge.Call(t, left, right).Returns(problem.Sorted(slices.Concat(left, right)))
		}
	}

	mergeSort := problem.Func(sortCall, func(xs []int) []int {
		defer rejectWrites(&xs)()
		sorted := answer.MergeSort(xs, problem.Subtract)
		if len(xs) > 0 && len(sorted) > 0 && &sorted[0] == &xs[0] {
			problem.Reject("returned its argument instead of a new slice")
		}
		return sorted
	})
	for _, xs := range problem.ShortSortInputs(4) {
		mergeSort.Call(t, xs).Returns(problem.Sorted(xs))
	}
}

func TestDoesNotUseALibrarySort(t *testing.T) {
	mergeSort.Call(t, []int{2, 1}).Returns([]int{1, 2})
	problem.ForbidLibrarySorts(t, sources)
}

func TestTheSortMakesNLogNComparisons(t *testing.T) {
	mergeSort := problem.Func(sortCall, func(xs []int) []int {
		levels := bits.Len(uint(len(xs) - 1))
		return answer.MergeSort(xs, problem.CompareAtMost(len(xs)*levels))
	})
	for _, xs := range slices.Concat(problem.SortInputs(16), problem.SortInputs(1_000)) {
		mergeSort.Call(t, xs).Returns(problem.Sorted(xs))
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 200_000, "elements") {
		sorted := problem.Range(0, size)
		merge.Large(t, sorted[size/2:], sorted[:size/2]).Returns(sorted)
		merge.Large(t, sorted[:size/2], sorted[size/2:]).Returns(sorted)
		mergeSort.Large(t, problem.Reversed(sorted)).Returns(sorted)
	}
}

// sortedRuns returns every sorted slice of up to three elements drawn from three values.
func sortedRuns() [][]int {
	return slices.DeleteFunc(problem.ShortSortInputs(3), func(xs []int) bool { return !slices.IsSorted(xs) })
}

// tagged follows each digit with a letter for its index, so a stable sort by digit sorts the strings.
func tagged(digits []int) []string {
	return problem.Slice(len(digits), func(i int) string { return fmt.Sprintf("%d%c", digits[i], 'a'+i) })
}

func byDigit(a, b string) int { return int(a[0]) - int(b[0]) }

// rejectWrites gives a slice spare capacity, and returns a function that checks its whole array.
func rejectWrites(xs *[]int) func() {
	original := slices.Concat(*xs, problem.Repeat(8, -1))
	array := slices.Clone(original)
	length := len(*xs)
	*xs = array[:length]
	return func() {
		if !slices.Equal(array[:length], original[:length]) {
			problem.Reject("changed an argument")
		}
		if !slices.Equal(array, original) {
			problem.Reject("wrote to the spare capacity of an argument")
		}
	}
}
