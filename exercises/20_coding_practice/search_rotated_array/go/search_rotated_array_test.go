package rotated_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/search_rotated_array/go"
	"kit/problem"
)

var search = problem.Func("search", answer.UnderTest)

func rotate(values []int, shift int) []int { return slices.Concat(values[shift:], values[:shift]) }

func TestFindsTheTargetInEitherPart(t *testing.T) {
	search.Call(t, []int{40, 50, 10, 20, 30}, 20).Returns(3)
	search.Call(t, []int{40, 50, 10, 20, 30}, 50).Returns(1)
	search.Call(t, []int{0, 1e9, -1e9}, -1_000_000_000).Returns(2)
	search.Call(t, []int{1e9, -1e9, 0}, 1_000_000_000).Returns(0)
}

func TestMissingTargetReturnsMinusOne(t *testing.T) {
	search.Call(t, []int{40, 50, 10, 20, 30}, 35).Returns(-1)
	search.Call(t, []int{1}, 0).Returns(-1)
}

func TestMatchesALinearScanOnEveryRotation(t *testing.T) {
	for size := 1; size <= 10; size++ {
		values := problem.Slice(size, func(i int) int { return 2*i - size })
		for shift := range size {
			nums := rotate(values, shift)
			for target := -size - 1; target < size; target++ {
				search.Call(t, nums, target).Returns(slices.Index(nums, target))
			}
		}
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogN, 1_000, 1_000_000, "values") {
		values := problem.Slice(size, func(i int) int { return 2 * i })
		for _, shift := range []int{0, size / 3, size / 4 * 3} {
			nums := rotate(values, shift)
			for _, target := range []int{nums[size/5*3], nums[size/5*2] + 1} {
				search.Large(t, nums, target).Times(5_000).Returns(slices.Index(nums, target))
			}
		}
	}
}
