package permutations_test

import (
	"testing"

	answer "exercises/20_coding_practice/permutations/go"
	"kit/check"
	"kit/problem"
)

var permute = problem.Func("permute", answer.UnderTest)

func TestSingleValueHasOnePermutation(t *testing.T) {
	permute.Call(t, []int{0}).Returns([][]int{{0}})
}

func TestUsesEachValueOnce(t *testing.T) {
	permute.Call(t, []int{1, 2}).ReturnsInAnyOrder([][]int{{1, 2}, {2, 1}})
}

func TestListsEveryOrder(t *testing.T) {
	permute.Call(t, []int{8, 3, 5}).ReturnsInAnyOrder([][]int{{8, 3, 5}, {8, 5, 3}, {3, 8, 5}, {3, 5, 8}, {5, 8, 3}, {5, 3, 8}})
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(60, 6) {
		nums := problem.Distinct(rng, size, -10, 10)
		permute.Call(t, nums).ReturnsInAnyOrder(problem.Permutations(nums))
	}
}

func TestListsAllPermutationsOfSevenValues(t *testing.T) {
	nums := []int{0, -10, 10, -1, 1, 2, -2}
	permute.Large(t, nums).ReturnsInAnyOrder(problem.Permutations(nums))
}
