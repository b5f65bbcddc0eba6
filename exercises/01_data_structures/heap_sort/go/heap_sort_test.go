package heapsort_test

import (
	"embed"
	"math"
	"slices"
	"strings"
	"testing"

	answer "exercises/01_data_structures/heap_sort/go"
	"kit/check"
	"kit/problem"
)

//go:embed [^._]*.go
var sources embed.FS

var siftDown, makeHeap, heapSort = siftDownWithin(math.MaxInt), makeHeapWithin(math.MaxInt), heapSortWithin(math.MaxInt)

func TestSiftDownFollowsTheLargerChild(t *testing.T) {
	siftDown.Call(t, []int{3, 9, 8, 1, 5}, 0).Returns([]int{9, 5, 8, 1, 3})
	siftDown.Call(t, []int{3, 8, 9}, 0).Returns([]int{9, 8, 3})
}

func TestSiftDownHandlesOneChildOrNone(t *testing.T) {
	siftDown.Call(t, []int{3, 9}, 0).Returns([]int{9, 3})
	siftDown.Call(t, []int{3, 9}, 1).Returns([]int{3, 9})
	siftDown.Call(t, []int{3}, 0).Returns([]int{3})
}

func TestSiftDownMatchesTheModelOnRandomHeaps(t *testing.T) {
	for rng, size := range check.Cases(300, 20) {
		xs, root := problem.Distinct(rng, size, -20, 20), rng.IntN(size/2+1)
		for i := size - 1; i > root; i-- {
			xs = sifted(xs, i)
		}
		siftDown.Call(t, xs, root).Returns(sifted(xs, root))
	}
}

func TestSiftDownMakesTwoComparisonsPerLevel(t *testing.T) {
	const levels = 9
	descending := problem.Reversed(problem.Range(1, 1<<levels))
	sinking := append([]int{0}, descending[1:]...)
	siftDownWithin(2*levels).Call(t, sinking, 0).Returns(sifted(sinking, 0))
	for _, xs := range [][]int{descending, problem.Repeat(len(descending), 7)} {
		siftDownWithin(2).Call(t, xs, 0).Returns(xs)
	}
}

func TestMakesAHeap(t *testing.T) {
	for _, xs := range smallInputs() {
		makeHeap.Call(t, xs).Satisfies(aHeap, isHeapOf(xs))
	}
}

func TestMakeHeapMakesTwoComparisonsPerElement(t *testing.T) {
	const n = 1_000
	for _, xs := range problem.SortInputs(n) {
		makeHeapWithin(2*n).Call(t, xs).Satisfies(aHeap, isHeapOf(xs))
	}
}

func TestSorts(t *testing.T) {
	for _, xs := range smallInputs() {
		heapSort.Call(t, xs).Returns(problem.Sorted(xs))
	}
	heapSort := problem.Func("HeapSort(%s, compare)", func(xs []string) { answer.HeapSort(xs, strings.Compare) })
	heapSort.Call(t, []string{"pear", "fig", "plum"}).Returns([]string{"fig", "pear", "plum"})
}

func TestTheSortMakesNLogNComparisons(t *testing.T) {
	const n, levels = 1_000, 10
	for _, xs := range problem.SortInputs(n) {
		heapSortWithin(2*n*levels).Call(t, xs).Returns(problem.Sorted(xs))
	}
}

func TestDoesNotUseALibrarySort(t *testing.T) {
	heapSort.Call(t, []int{2, 1}).Returns([]int{1, 2})
	problem.ForbidLibrarySorts(t, sources)
}

func TestWorksInPlace(t *testing.T) {
	ascending := problem.Range(0, 30_000)
	descending := problem.Reversed(ascending)
	sinking := append([]int{-1}, descending[1:]...)
	siftDown.Large(t, sinking, 0).MaxKiB(64).Returns(sifted(sinking, 0))
	makeHeap.Large(t, ascending).MaxKiB(64).Satisfies(aHeap, isHeapOf(ascending))
	heapSort.Large(t, descending).MaxKiB(64).Returns(ascending)
}

func TestALongSliceIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 500, 128_000, "elements") {
		sorted := problem.Range(0, size)
		heapSort.Large(t, problem.Shuffled(rng, sorted)).Returns(sorted)
	}
}

func siftDownWithin(comparisons int) problem.Function {
	return problem.Func("SiftDown(%s, %s, compare)", func(xs []int, root int) {
		answer.SiftDown(xs, root, problem.CompareAtMost(comparisons))
	})
}

func makeHeapWithin(comparisons int) problem.Function {
	return problem.Func("MakeHeap(%s, compare)", func(xs []int) {
		answer.MakeHeap(xs, problem.CompareAtMost(comparisons))
	})
}

func heapSortWithin(comparisons int) problem.Function {
	return problem.Func("HeapSort(%s, compare)", func(xs []int) {
		answer.HeapSort(xs, problem.CompareAtMost(comparisons))
	})
}

func smallInputs() [][]int {
	inputs := problem.ShortSortInputs(5)
	for rng, size := range check.Cases(200, 70) {
		inputs = append(inputs, problem.Ints(rng, size, -30, 30))
	}
	return inputs
}

// sifted is the model of SiftDown. It returns a copy.
func sifted(xs []int, root int) []int {
	xs = slices.Clone(xs)
	largest := root
	for _, child := range []int{2*root + 1, 2*root + 2} {
		if child < len(xs) && xs[child] > xs[largest] {
			largest = child
		}
	}
	if largest == root {
		return xs
	}
	xs[root], xs[largest] = xs[largest], xs[root]
	return sifted(xs, largest)
}

const aHeap = "a max-heap of the same elements"

func isHeapOf(original []int) func([]int) bool {
	return func(xs []int) bool {
		for child := 1; child < len(xs); child++ {
			if xs[child] > xs[(child-1)/2] {
				return false
			}
		}
		return slices.Equal(problem.Sorted(xs), problem.Sorted(original))
	}
}
