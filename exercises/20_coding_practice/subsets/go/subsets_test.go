package subsets_test

import (
	"testing"

	answer "exercises/20_coding_practice/subsets/go"
	"kit/check"
	"kit/problem"
)

var subsets = problem.Func("subsets", answer.UnderTest)

func TestIncludesTheEmptySubset(t *testing.T) {
	subsets.Call(t, []int{0}).ReturnsGroups([][]int{{}, {0}})
}

func TestListsEachSubsetOnce(t *testing.T) {
	subsets.Call(t, []int{1, 2}).ReturnsGroups([][]int{{}, {1}, {2}, {1, 2}})
}

func TestIncludesValuesThatAreNotAdjacent(t *testing.T) {
	subsets.Call(t, []int{7, 4, 9}).ReturnsGroups([][]int{{}, {7}, {4}, {9}, {7, 4}, {7, 9}, {4, 9}, {7, 4, 9}})
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(60, 8) {
		nums := problem.Distinct(rng, size, -10, 10)
		subsets.Call(t, nums).ReturnsGroups(problem.Subsets(nums))
	}
}

func TestListsAllSubsetsOfTenValues(t *testing.T) {
	nums := []int{3, -10, 0, 10, -1, 1, 2, -2, 9, -3}
	subsets.Large(t, nums).ReturnsGroups(problem.Subsets(nums))
}
