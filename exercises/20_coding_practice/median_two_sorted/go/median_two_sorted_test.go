package median_test

import (
	"testing"

	answer "exercises/20_coding_practice/median_two_sorted/go"
	"kit/check"
	"kit/problem"
)

var findMedianSortedArrays = problem.Func("findMedianSortedArrays", answer.UnderTest)

func TestOddCountHasAMiddleValue(t *testing.T) {
	findMedianSortedArrays.Call(t, []int{2, 2}, []int{9}).ReturnsAbout(2)
}

func TestEvenCountUsesTheMean(t *testing.T) {
	findMedianSortedArrays.Call(t, []int{1, 3, 9}, []int{6}).ReturnsAbout(4.5)
}

func TestOneSliceMayBeEmpty(t *testing.T) {
	findMedianSortedArrays.Call(t, []int{}, []int{-1e6}).ReturnsAbout(-1e6)
	findMedianSortedArrays.Call(t, []int{1e6, 1e6}, []int{}).ReturnsAbout(1e6)
}

func TestMatchesSortingOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(600, 14) {
		values, split := problem.Ints(rng, size, -9, 9), rng.IntN(size+1)
		all := problem.Sorted(values)
		findMedianSortedArrays.Call(t, problem.Sorted(values[:split]), problem.Sorted(values[split:])).ReturnsAbout(float64(all[(size-1)/2]+all[size/2]) / 2)
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 1_000, 500_000, "values") {
		n := float64(size)
		low, high := problem.Range(0, size), problem.Range(size+1, 2*size+1)
		findMedianSortedArrays.Large(t, low, problem.Range(1, size+1)).Times(3_000).ReturnsAbout(n / 2)
		findMedianSortedArrays.Large(t, high, low).Times(3_000).ReturnsAbout(n)
		findMedianSortedArrays.Large(t, low, high).Times(3_000).ReturnsAbout(n)
	}
}

func TestALongAndAShortSliceAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 1_000, 500_000, "values") {
		half := size / 2
		long := problem.Range(0, 2*half)
		bothOrders := func(short []int, median float64) {
			findMedianSortedArrays.Large(t, long, short).Times(3_000).ReturnsAbout(median)
			findMedianSortedArrays.Large(t, short, long).Times(3_000).ReturnsAbout(median)
		}
		bothOrders([]int{7}, float64(half-1))
		bothOrders([]int{1e6}, float64(half))
		bothOrders([]int{-1e6, half, 1e6}, float64(half))
		bothOrders([]int{}, float64(half)-0.5)
	}
}
