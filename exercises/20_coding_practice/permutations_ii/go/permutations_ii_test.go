package permutations_test

import (
	"testing"

	answer "exercises/20_coding_practice/permutations_ii/go"
	"kit/check"
	"kit/problem"
)

var permuteUnique = problem.Func("permuteUnique", answer.UnderTest)

func TestPermutesDistinctValues(t *testing.T) {
	permuteUnique.Call(t, []int{0}).Returns([][]int{{0}})
	permuteUnique.Call(t, []int{10, -10}).ReturnsInAnyOrder([][]int{{-10, 10}, {10, -10}})
}

func TestListsEachPermutationOnce(t *testing.T) {
	permuteUnique.Call(t, []int{5, 5}).Returns([][]int{{5, 5}})
	permuteUnique.Call(t, []int{8, 3, 8}).ReturnsInAnyOrder([][]int{{3, 8, 8}, {8, 3, 8}, {8, 8, 3}})
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(150, 6) {
		nums := problem.Choices(rng, size, -10, -1, 0, 1, 10)
		permuteUnique.Call(t, nums).ReturnsInAnyOrder(problem.Permutations(nums))
	}
}

func TestListsThousandsOfPermutations(t *testing.T) {
	for _, nums := range [][]int{{0, 1, 0, 9, 2, 9, 1, 2}, {0, -10, 10, -1, 1, 2, -2}} {
		permuteUnique.Large(t, nums).ReturnsInAnyOrder(problem.Permutations(nums))
	}
}

func TestManyDuplicatesAreFastEnough(t *testing.T) {
	for _, nums := range [][]int{{0, 2, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0}, problem.Repeat(6, 2, -1)} {
		permuteUnique.Large(t, nums).ReturnsInAnyOrder(problem.Permutations(nums))
	}
}
