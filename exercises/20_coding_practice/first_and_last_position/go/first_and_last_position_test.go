package position_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/first_and_last_position/go"
	"kit/check"
	"kit/problem"
)

var searchRange = problem.Func("searchRange", answer.UnderTest)

func TestFindsBothEnds(t *testing.T) {
	searchRange.Call(t, []int{2, 4, 4, 4, 9}, 4).Returns([]int{1, 3})
	searchRange.Call(t, []int{4}, 4).Returns([]int{0, 0})
}

func TestMissingTargetReturnsMinusOneTwice(t *testing.T) {
	for _, target := range []int{1, 3, 5} {
		searchRange.Call(t, []int{2, 4}, target).Returns([]int{-1, -1})
	}
	searchRange.Call(t, []int{}, 0).Returns([]int{-1, -1})
}

func TestFindsTheSmallestAndTheLargestValue(t *testing.T) {
	nums := []int{-1e9, -1e9, 1e9 - 1, 1e9, 1e9}
	searchRange.Call(t, nums, nums[0]).Returns([]int{0, 1})
	searchRange.Call(t, nums, nums[4]).Returns([]int{3, 4})
}

func TestMatchesALinearScanOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(500, 16) {
		nums, target := problem.Sorted(problem.Ints(rng, size, -3, 3)), rng.IntN(9)-4
		first, last := slices.Index(nums, target), -1
		for i, value := range nums {
			if value == target {
				last = i
			}
		}
		searchRange.Call(t, nums, target).Returns([]int{first, last})
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 1_000, 1_000_000, "values") {
		third := size / 3
		nums := slices.Concat(problem.Repeat(third, 1), problem.Repeat(third, 3), problem.Repeat(third, 5))
		searchRange.Large(t, nums, 1).Times(5_000).Returns([]int{0, third - 1})
		searchRange.Large(t, nums, 3).Times(5_000).Returns([]int{third, 2*third - 1})
		searchRange.Large(t, nums, 4).Times(5_000).Returns([]int{-1, -1})
		searchRange.Large(t, problem.Repeat(size, 7), 7).Times(5_000).Returns([]int{0, size - 1})
	}
}
