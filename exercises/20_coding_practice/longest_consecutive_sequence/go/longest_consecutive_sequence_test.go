package consecutive_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/longest_consecutive_sequence/go"
	"kit/check"
	"kit/problem"
)

var longestConsecutive = problem.Func("longestConsecutive", answer.UnderTest)

func TestFindsTheLongestSequence(t *testing.T) {
	longestConsecutive.Call(t, []int{9, 3, 5, 4, 3}).Returns(3)
	longestConsecutive.Call(t, []int{7}).Returns(1)
	longestConsecutive.Call(t, []int{1e9, -1e9, 1e9 - 1}).Returns(2)
}

func TestEmptySliceHasNoSequence(t *testing.T) {
	longestConsecutive.Call(t, []int{}).Returns(0)
}

func TestDuplicatesCountOnce(t *testing.T) {
	longestConsecutive.Call(t, []int{1, 2, 2, 3}).Returns(3)
	longestConsecutive.Call(t, []int{0, 0}).Returns(1)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		nums := problem.Ints(rng, size, -7, 7)
		longest := 0
		for _, start := range nums {
			for end := start; slices.Contains(nums, end); end++ {
				longest = max(longest, end-start+1)
			}
		}
		longestConsecutive.Call(t, nums).Returns(longest)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 64_000, "values") {
		length := size * 2 / 3
		sequence := problem.Range(0, length)
		repeatedEnds := slices.Concat(sequence, problem.Repeat(size/6, 0, length-1))
		longestConsecutive.Large(t, problem.Shuffled(rng, repeatedEnds)).Returns(length)
		longestConsecutive.Large(t, sequence).Returns(length)
		longestConsecutive.Large(t, problem.Reversed(sequence)).Returns(length)
		longestConsecutive.Large(t, problem.Slice(size, func(i int) int { return 1e9 - 3*i })).Returns(1)
	}
}
