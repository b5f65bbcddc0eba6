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
	low, high := problem.Range(0, 500_000), problem.Range(500_001, 1_000_001)
	findMedianSortedArrays.Large(t, low, problem.Range(1, 500_001)).Times(50_000).ReturnsAbout(250_000)
	findMedianSortedArrays.Large(t, high, low).Times(50_000).ReturnsAbout(500_000)
	findMedianSortedArrays.Large(t, low, high).Times(50_000).ReturnsAbout(500_000)
}

func TestALongAndAShortSliceAreFastEnough(t *testing.T) {
	long := problem.Range(0, 500_000)
	bothOrders := func(short []int, median float64) {
		findMedianSortedArrays.Large(t, long, short).Times(50_000).ReturnsAbout(median)
		findMedianSortedArrays.Large(t, short, long).Times(50_000).ReturnsAbout(median)
	}

	bothOrders([]int{7}, 249_999)
	bothOrders([]int{1e6}, 250_000)
	bothOrders([]int{-1e6, 250_000, 1e6}, 250_000)
	bothOrders([]int{}, 249_999.5)
}
