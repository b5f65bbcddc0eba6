package permutation_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/next_permutation/go"
	"kit/problem"
)

var nextPermutation = problem.Func("nextPermutation", answer.UnderTest)

func TestFindsTheNextPermutation(t *testing.T) {
	nextPermutation.Call(t, []int{1, 2, 3}).Returns([]int{1, 3, 2})
	nextPermutation.Call(t, []int{2, 5, 4, 1}).Returns([]int{4, 1, 2, 5})
}

func TestLastPermutationWrapsAround(t *testing.T) {
	nextPermutation.Call(t, []int{0}).Returns([]int{0})
	nextPermutation.Call(t, []int{7, 7, 3}).Returns([]int{3, 7, 7})
}

func TestValuesMayRepeat(t *testing.T) {
	nextPermutation.Call(t, []int{4, 4}).Returns([]int{4, 4})
	nextPermutation.Call(t, []int{1, 5, 1}).Returns([]int{5, 1, 1})
}

func TestMatchesBruteForceOnAllPermutations(t *testing.T) {
	for _, values := range [][]int{{0, 1, 9, 10, 100}, {0, 0, 1, 1, 2, 2}, {1, 2, 2, 2, 3}} {
		candidates := problem.AllSlices(len(values), slices.Compact(slices.Clone(values))...)
		ordered := slices.DeleteFunc(candidates, func(nums []int) bool {
			return !slices.Equal(problem.Sorted(nums), values)
		})
		for i, nums := range ordered {
			nextPermutation.Call(t, nums).Returns(ordered[(i+1)%len(ordered)])
		}
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		ascending := problem.Slice(size, func(i int) int { return 99 * i / size })
		descending := problem.Reversed(ascending)

		nums := slices.Concat([]int{99, 100}, descending)
		nextPermutation.Large(t, nums).Returns(slices.Concat([]int{100}, ascending, []int{99}))
		nextPermutation.Large(t, descending).Returns(ascending)
	}
}
