package product_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/maximum_product_subarray/go"
	"kit/check"
	"kit/problem"
)

var maxProduct = problem.Func("maxProduct", answer.UnderTest)

func TestTheSubarrayIsContiguous(t *testing.T) {
	maxProduct.Call(t, []int{3, -1, 4}).Returns(4)
}

func TestTwoNegativeGainsCancelOut(t *testing.T) {
	maxProduct.Call(t, []int{-2, 5, -3, 0, 7}).Returns(30)
	maxProduct.Call(t, []int{-2, -3, -4}).Returns(12)
}

func TestTheResultMayBeNegativeOrZero(t *testing.T) {
	maxProduct.Call(t, []int{-10}).Returns(-10)
	maxProduct.Call(t, []int{0}).Returns(0)
	maxProduct.Call(t, []int{-3, 0, -2}).Returns(0)
}

func TestLargeProductsStayExact(t *testing.T) {
	maxProduct.Call(t, problem.Repeat(11, 7)).Returns(1_977_326_743)
	maxProduct.Call(t, append(problem.Repeat(30, 2), -2)).Returns(1 << 30)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(800, 14) {
		nums := problem.Ints(rng, size, -4, 4)
		best := nums[0]
		for start := range nums {
			product := 1
			for _, gain := range nums[start:] {
				product *= gain
				best = max(best, product)
			}
		}
		maxProduct.Call(t, nums).Returns(best)
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 100_000, "gains") {
		signs := problem.Repeat(size/2-2, -1, -1)
		maxProduct.Large(t, slices.Concat([]int{2, 5}, signs, []int{-1, -3})).Returns(30)
		maxProduct.Large(t, slices.Concat([]int{7}, problem.Repeat(size-3, 1), []int{-1, 9})).Returns(9)
		maxProduct.Large(t, problem.Repeat(size/2, -2, 0)).Returns(0)
	}
}
