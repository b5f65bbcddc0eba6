package single_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/single_number_ii/go"
	"kit/check"
	"kit/problem"
)

var singleNumber = problem.Func("singleNumber", answer.UnderTest)

func TestFindsTheSingleValue(t *testing.T) {
	singleNumber.Call(t, []int{5}).Returns(5)
	singleNumber.Call(t, []int{3, 3, 0, 3}).Returns(0)
	singleNumber.Call(t, []int{1, math.MaxInt32, 1, 1}).Returns(math.MaxInt32)
}

func TestValueMayBeNegative(t *testing.T) {
	singleNumber.Call(t, []int{6, -2, 6, 6}).Returns(-2)
	singleNumber.Call(t, []int{-1, -1, -1, math.MinInt32}).Returns(math.MinInt32)
}

func TestFindsTheValueInRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 8) {
		values := problem.Distinct(rng, size, -40, 40)
		singleNumber.Call(t, problem.Shuffled(rng, append(problem.Repeat(3, values[1:]...), values[0]))).Returns(values[0])
	}
}

func TestLeavesTheSliceUnchanged(t *testing.T) {
	nums := []int{6, 2, 9, 6, 2, 2, 6}
	problem.Func("singleNumber", func(nums []int) { answer.UnderTest(nums) }).Call(t, nums).Returns(nums)
}

func TestLongSliceTakesLittleTimeAndMemory(t *testing.T) {
	ids := func(rng *rand.Rand, size int) []int {
		triples := problem.Repeat(3, problem.Slice(size/3, func(i int) int { return (i - size/7) * 60_002 })...)
		return slices.Insert(problem.Shuffled(rng, triples), size*5/8, 12_345)
	}

	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		singleNumber.Large(t, ids(rng, size)).Returns(12_345)
	}
	singleNumber.Large(t, ids(problem.Rand(), 128_000)).MaxKiB(64).Returns(12_345)
}
