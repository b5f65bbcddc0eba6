package product_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/product_except_self/go"
	"kit/check"
	"kit/problem"
)

var productExceptSelf = problem.Func("productExceptSelf", answer.UnderTest)

func TestLeavesOutEachElement(t *testing.T) {
	productExceptSelf.Call(t, []int{2, 3, 5}).Returns([]int{15, 10, 6})
	productExceptSelf.Call(t, []int{-30, 30}).Returns([]int{30, -30})
	productExceptSelf.Call(t, problem.Repeat(7, -21)).Returns(problem.Repeat(7, 85_766_121))
}

func TestOneZeroLeavesOneNonzeroProduct(t *testing.T) {
	productExceptSelf.Call(t, []int{2, 0, 5}).Returns([]int{0, 10, 0})
}

func TestTwoZerosMakeEveryProductZero(t *testing.T) {
	productExceptSelf.Call(t, []int{0, 3, 0}).Returns([]int{0, 0, 0})
	productExceptSelf.Call(t, []int{0, 0}).Returns([]int{0, 0})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 9) {
		nums := problem.Ints(rng, size+1, -5, 5)
		products := problem.Repeat(len(nums), 1)
		for i := range nums {
			for _, value := range slices.Concat(nums[:i], nums[i+1:]) {
				products[i] *= value
			}
		}
		productExceptSelf.Call(t, nums).Returns(products)
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		signs := append(problem.Repeat(size/4, 1, -1, -1, 1), 3)
		productExceptSelf.Large(t, signs).Returns(append(problem.Repeat(size/4, 3, -3, -3, 3), 1))

		zeros := slices.Concat(problem.Repeat(size/2, 1), make([]int, size/2))
		productExceptSelf.Large(t, zeros).Returns(make([]int, len(zeros)))
	}
}
