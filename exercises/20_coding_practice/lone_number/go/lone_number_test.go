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
	pairs := slices.Concat(problem.Range(-100_000, 60_000), problem.Range(60_001, 100_001))
	singleNumber.Large(t, slices.Concat(pairs, []int{60_000}, problem.Reversed(pairs))).Returns(60_000)
}
