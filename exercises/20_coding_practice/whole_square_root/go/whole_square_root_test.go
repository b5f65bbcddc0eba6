package sqrt_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/whole_square_root/go"
	"kit/problem"
)

var mySqrt = problem.Func("mySqrt", answer.UnderTest)

func TestRoundsDown(t *testing.T) {
	mySqrt.Call(t, 15).Returns(3)
	mySqrt.Call(t, 16).Returns(4)
	mySqrt.Call(t, 17).Returns(4)
}

func TestSmallNumbers(t *testing.T) {
	for x := range 300 {
		mySqrt.Call(t, x).Returns(int(math.Sqrt(float64(x))))
	}
}

func TestLargeSquaresAndTheirNeighbors(t *testing.T) {
	for _, root := range []int{1_000, 4_097, 32_768, 46_339, 46_340} {
		mySqrt.Call(t, root*root-1).Returns(root - 1)
		mySqrt.Call(t, root*root).Returns(root)
		mySqrt.Call(t, root*root+1).Returns(root)
	}
}

func TestLargeNumberIsFastEnough(t *testing.T) {
	rule := problem.Complexity{Name: "O(log x)", Work: math.Log2}
	for _, x := range problem.Growth(t, rule, 100, math.MaxInt32, "tiles") {
		expected := int(math.Sqrt(float64(x)))
		problem.LargeSequence(t, "50,000 calls with that number", func(s *problem.Steps) {
			for range 50_000 {
				// Recording every call would take longer than the calls themselves.
				if actual := answer.UnderTest(x); actual != expected {
					s.Call("mySqrt", x).Equal(actual, expected)
				}
			}
		})
	}
}
