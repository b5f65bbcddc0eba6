package threesum_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/three_sum/go"
	"kit/check"
	"kit/problem"
)

var threeSum = problem.Func("threeSum", answer.UnderTest)

func TestFindsAllTriplets(t *testing.T) {
	threeSum.Call(t, []int{2, -1, 0, -1, -2}).ReturnsGroups([][]int{{-2, 0, 2}, {-1, -1, 2}})
	threeSum.Call(t, []int{50_000, -100_000, 50_000}).ReturnsGroups([][]int{{-100_000, 50_000, 50_000}})
}

func TestUsesEachIndexOnce(t *testing.T) {
	threeSum.Call(t, []int{-2, 1, 4}).Returns([][]int{})
	threeSum.Call(t, []int{0, 0, 1}).Returns([][]int{})
}

func TestReportsEachTripletOnce(t *testing.T) {
	threeSum.Call(t, []int{0, 0, 0}).Returns([][]int{{0, 0, 0}})
	threeSum.Call(t, []int{0, 0, 0, 0}).Returns([][]int{{0, 0, 0}})
	threeSum.Call(t, []int{-2, 0, 0, 2, 2}).ReturnsGroups([][]int{{-2, 0, 2}})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		nums := problem.Ints(rng, size+2, -6, 6)
		threeSum.Call(t, nums).ReturnsGroups(bruteForce(nums))
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.QuadraticWithOverhead, 64, 3_000, "values") {
		// Three odd values never add up to 0.
		nums, triplets := []int{0}, [][]int{}
		for odd := 1; odd < size-1; odd += 2 {
			nums = append(nums, -33*odd, 33*odd)
			triplets = append(triplets, []int{-33 * odd, 0, 33 * odd})
		}
		threeSum.Large(t, problem.Shuffled(rng, nums)).ReturnsGroups(triplets)

		duplicates := problem.Repeat(size/3, -100_000, 0, 100_000)
		threeSum.Large(t, duplicates).ReturnsGroups([][]int{{-100_000, 0, 100_000}, {0, 0, 0}})
	}
}

func TestManyTripletsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Quadratic, 40, 480, "values") {
		low, high := -size/2, size/2
		var triplets [][]int
		for a := low; a < 0; a++ {
			for b := max(a+1, -a-high); b < -a-b; b++ {
				triplets = append(triplets, []int{a, b, -a - b})
			}
		}
		threeSum.Large(t, problem.Range(low, high+1)).ReturnsGroups(triplets)
	}
}

func bruteForce(nums []int) [][]int {
	sorted := problem.Sorted(nums)
	var triplets [][]int
	for k, c := range sorted {
		for j, b := range sorted[:k] {
			for _, a := range sorted[:j] {
				if a+b+c == 0 {
					triplets = append(triplets, []int{a, b, c})
				}
			}
		}
	}
	slices.SortFunc(triplets, slices.Compare)
	return slices.CompactFunc(triplets, slices.Equal)
}
