package subsets_test

import (
	"testing"

	answer "exercises/20_coding_practice/subsets_ii/go"
	"kit/check"
	"kit/problem"
)

var subsetsWithDup = problem.Func("subsetsWithDup", answer.UnderTest)

func TestIncludesTheEmptySubset(t *testing.T) {
	subsetsWithDup.Call(t, []int{0}).ReturnsGroups([][]int{{}, {0}})
}

func TestSubsetMayRepeatAValue(t *testing.T) {
	subsetsWithDup.Call(t, []int{2, 2, 2}).ReturnsGroups([][]int{{}, {2}, {2, 2}, {2, 2, 2}})
}

func TestListsEachSubsetOnce(t *testing.T) {
	subsetsWithDup.Call(t, []int{7, 4, 7}).ReturnsGroups([][]int{{}, {4}, {4, 7}, {4, 7, 7}, {7}, {7, 7}})
}

func TestMatchesTheModelOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(150, 10) {
		nums := problem.Choices(rng, size, -10, -1, 0, 1, 2, 10)
		subsetsWithDup.Call(t, nums).ReturnsGroups(problem.Subsets(nums))
	}
}

func TestListsAllSubsetsOfTenDistinctValues(t *testing.T) {
	nums := problem.Range(-5, 5)
	subsetsWithDup.Large(t, nums).ReturnsGroups(problem.Subsets(nums))
}

func TestManyDuplicatesAreFastEnough(t *testing.T) {
	for _, nums := range [][]int{problem.Repeat(20, 2, 1), problem.Repeat(40, 0), append(problem.Repeat(37, -1), 3, -4, 5)} {
		subsetsWithDup.Large(t, nums).ReturnsGroups(problem.Subsets(nums))
	}
}
