package twosum_test

import (
	"testing"

	answer "exercises/01_data_structures/two_sum/go"
	"kit/check"
	"kit/problem"
)

var twoSum = problem.Func("twoSum", answer.UnderTest)

func TestFindsThePair(t *testing.T) {
	twoSum.Call(t, []int{8, 3, 5, 6}, 9).ReturnsInAnyOrder([]int{1, 3})
	twoSum.Call(t, []int{-1e9, 7, 1e9}, 0).ReturnsInAnyOrder([]int{0, 2})
}

func TestDoesNotPairAnAmountWithItself(t *testing.T) {
	twoSum.Call(t, []int{5, 1, 9}, 10).ReturnsInAnyOrder([]int{1, 2})
}

func TestEqualAmountsCanFormAPair(t *testing.T) {
	twoSum.Call(t, []int{4, 4}, 8).ReturnsInAnyOrder([]int{0, 1})
	twoSum.Call(t, []int{0, 7, 2, 0}, 0).ReturnsInAnyOrder([]int{0, 3})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(600, 9) {
		nums := problem.Ints(rng, size+1, -20, 20)
		target := problem.Sum(problem.Shuffled(rng, nums)[:2])
		var pairs [][]int
		for j := range nums {
			for i := range j {
				if nums[i]+nums[j] == target {
					pairs = append(pairs, []int{i, j})
				}
			}
		}
		if len(pairs) == 1 {
			twoSum.Call(t, nums, target).ReturnsInAnyOrder(pairs[0])
		}
	}
}

func TestLargeSliceIsFastEnough(t *testing.T) {
	nums := problem.Slice(250_000, func(i int) int { return 4 * i })
	nums[110_000]++
	nums[200_000]++
	twoSum.Large(t, nums, 1_240_002).ReturnsInAnyOrder([]int{110_000, 200_000})
}
