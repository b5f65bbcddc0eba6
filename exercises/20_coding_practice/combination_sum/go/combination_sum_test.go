package combinations_test

import (
	"testing"

	answer "exercises/20_coding_practice/combination_sum/go"
	"kit/check"
	"kit/problem"
)

var combinationSum = problem.Func("combinationSum", answer.UnderTest)

// bruteForce tries every count of the first size.
func bruteForce(sizes []int, target int) (found [][]int) {
	if target == 0 {
		return [][]int{{}}
	}
	for count := 0; len(sizes) > 0 && count*sizes[0] <= target; count++ {
		for _, rest := range bruteForce(sizes[1:], target-count*sizes[0]) {
			found = append(found, append(problem.Repeat(count, sizes[0]), rest...))
		}
	}
	return found
}

func TestReusesSizes(t *testing.T) {
	combinationSum.Call(t, []int{2}, 6).Returns([][]int{{2, 2, 2}})
	combinationSum.Call(t, []int{2}, 70).Returns([][]int{problem.Repeat(35, 2)})
}

func TestTargetMayHaveNoCombination(t *testing.T) {
	combinationSum.Call(t, []int{2, 40}, 1).Returns([][]int{})
	combinationSum.Call(t, []int{4, 6}, 9).Returns([][]int{})
}

func TestListsEachCombinationOnce(t *testing.T) {
	combinationSum.Call(t, []int{5, 3, 4}, 12).ReturnsGroups([][]int{{3, 3, 3, 3}, {3, 4, 5}, {4, 4, 4}})
	combinationSum.Call(t, []int{40, 20}, 40).ReturnsGroups([][]int{{20, 20}, {40}})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, target := range check.Cases(300, 22) {
		sizes := problem.Distinct(rng, 1+rng.IntN(5), 2, 13)
		combinationSum.Call(t, sizes, target).ReturnsGroups(bruteForce(sizes, target))
	}
}

func TestHandlesThirtySizes(t *testing.T) {
	sizes := problem.Reversed(problem.Range(11, 41))
	combinationSum.Large(t, sizes, 43).ReturnsGroups(bruteForce(sizes, 43))
}

func TestManyOrderingsAreFastEnough(t *testing.T) {
	sizes := []int{5, 2, 3}
	combinationSum.Large(t, sizes, 70).ReturnsGroups(bruteForce(sizes, 70))
}
