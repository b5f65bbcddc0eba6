package majority_test

import (
	"testing"

	answer "exercises/20_coding_practice/majority_vote/go"
	"kit/check"
	"kit/problem"
)

var majorityElement = problem.Func("majorityElement", answer.UnderTest)

func TestFindsTheMajority(t *testing.T) {
	majorityElement.Call(t, []int{7}).Returns(7)
	majorityElement.Call(t, []int{2, 1, 2, 3, 2}).Returns(2)
	majorityElement.Call(t, []int{1e9, -1e9, -1e9}).Returns(-1_000_000_000)
}

func TestMajorityNeedNotHaveTheLongestRun(t *testing.T) {
	majorityElement.Call(t, []int{0, 5, 5, 0, 1, 0, 1, 0, 0}).Returns(0)
	majorityElement.Call(t, []int{0, 1, 0, 0, 1, 0, 0, 5, 5, 5, 0}).Returns(0)
}

func TestFindsTheMajorityInRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		majority := rng.IntN(5) - 2
		nums := append(problem.Repeat(size/2+1, majority), problem.Ints(rng, (size-1)/2, -2, 2)...)
		majorityElement.Call(t, problem.Shuffled(rng, nums)).Returns(majority)
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		winner := size * 7 / 16
		nums := append(problem.Range(0, size/2+1), problem.Repeat(size/2, winner)...)
		majorityElement.Large(t, nums).Returns(winner)
		majorityElement.Large(t, problem.Reversed(nums)).Returns(winner)
	}
}
