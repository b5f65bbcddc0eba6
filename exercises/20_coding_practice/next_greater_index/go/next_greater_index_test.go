package nextgreater_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/next_greater_index/go"
	"kit/check"
	"kit/problem"
)

var nextGreaterElement = problem.Func("nextGreaterElement", answer.UnderTest)

func TestFindsTheFirstGreaterValue(t *testing.T) {
	nextGreaterElement.Call(t, []int{3, 6, 2}, []int{4, 2, 3, 6, 5}).Returns([]int{6, -1, 3})
}

func TestOneValueCanAnswerSeveral(t *testing.T) {
	nextGreaterElement.Call(t, []int{2, 1, 0}, []int{2, 1, 0, 5}).Returns([]int{5, 5, 5})
}

func TestEarlierValuesDoNotCount(t *testing.T) {
	nextGreaterElement.Call(t, []int{1, 9}, []int{9, 1}).Returns([]int{-1, -1})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(200, 10) {
		nums2 := problem.Distinct(rng, size, 0, 11)
		nums1 := problem.Shuffled(rng, nums2)[rng.IntN(size):]
		expected := problem.Slice(len(nums1), func(i int) int {
			for _, later := range nums2[slices.Index(nums2, nums1[i]):] {
				if later > nums1[i] {
					return later
				}
			}
			return -1
		})
		nextGreaterElement.Call(t, nums1, nums2).Returns(expected)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		nums2 := append(problem.Reversed(problem.Range(0, size-1)), 250_000)
		nextGreaterElement.Large(t, problem.Sorted(nums2), nums2).Returns(append(problem.Repeat(size-1, 250_000), -1))
	}
}
