package single_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/lone_number/go"
	"kit/check"
	"kit/problem"
)

var singleNumber = problem.Func("singleNumber", answer.UnderTest)

func TestFindsTheSingleValue(t *testing.T) {
	singleNumber.Call(t, []int{4}).Returns(4)
	singleNumber.Call(t, []int{7, 3, 9, 3, 7}).Returns(9)
}

func TestValueMayBeZeroOrNegative(t *testing.T) {
	singleNumber.Call(t, []int{5, 0, 5}).Returns(0)
	singleNumber.Call(t, []int{100_000, -100_000, 100_000}).Returns(-100_000)
}

func TestFindsTheSingleValueInRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(200, 8) {
		values := problem.Distinct(rng, size, -10, 10)
		singleNumber.Call(t, problem.Shuffled(rng, slices.Concat(values, values[1:]))).Returns(values[0])
	}
}

func TestLongSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		single := size / 8
		pairs := slices.Concat(problem.Range(-size/4, single), problem.Range(single+1, size/4))
		singleNumber.Large(t, slices.Concat(pairs, []int{single}, problem.Reversed(pairs))).Returns(single)
	}
}
