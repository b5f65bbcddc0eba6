package smaller_test

import (
	"testing"

	answer "exercises/20_coding_practice/count_smaller_after_self/go"
	"kit/check"
	"kit/problem"
)

var countSmaller = problem.Func("countSmaller", answer.UnderTest)

func TestCountsSmallerValuesToTheRight(t *testing.T) {
	countSmaller.Call(t, []int{5}).Returns([]int{0})
	countSmaller.Call(t, []int{10_000, 0, -10_000}).Returns([]int{2, 1, 0})
	countSmaller.Call(t, []int{-9_999, -10_000, 10_000, 9_999}).Returns([]int{1, 0, 1, 0})
}

func TestEqualValuesAreNotSmaller(t *testing.T) {
	countSmaller.Call(t, []int{4, 7, 1, 4}).Returns([]int{1, 2, 0, 0})
	countSmaller.Call(t, []int{3, 2, 2}).Returns([]int{2, 0, 0})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 40) {
		limit := check.Pick(rng, 5, 5, 10_000)
		nums, counts := problem.Ints(rng, size, -limit, limit), make([]int, size)
		for i, value := range nums {
			for _, later := range nums[i:] {
				if later < value {
					counts[i]++
				}
			}
		}
		countSmaller.Call(t, nums).Returns(counts)
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 200_000, "values") {
		// Each value occurs ten times, so the range of the values grows with the size.
		const copies = 10
		descending := problem.Slice(size, func(i int) int { return (size-1-i)/copies - 10_000 })
		counts := problem.Slice(size, func(i int) int { return (size - 1 - i) / copies * copies })
		countSmaller.Large(t, descending).Returns(counts)

		ascending := problem.Slice(size, func(i int) int { return -descending[i] })
		countSmaller.Large(t, ascending).Returns(make([]int, size))

		mostlyEqual := append(problem.Repeat(size-1, 7), -7)
		countSmaller.Large(t, mostlyEqual).Returns(append(problem.Repeat(size-1, 1), 0))
	}
}
