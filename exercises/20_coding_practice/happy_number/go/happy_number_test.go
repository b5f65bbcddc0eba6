package happy_test

import (
	"math"
	"strconv"
	"testing"

	answer "exercises/20_coding_practice/happy_number/go"
	"kit/problem"
)

var isHappy = problem.Func("isHappy", answer.UnderTest)

func simulate(n int) bool {
	for range 30 { // Every happy number in range reaches 1 much sooner.
		digits := strconv.Itoa(n)
		n = 0
		for _, digit := range digits {
			n += int((digit - '0') * (digit - '0'))
		}
	}
	return n == 1
}

func TestHappyNumbers(t *testing.T) {
	for _, n := range []int{1, 7, 10, 78_999, 1_111_111} {
		isHappy.Call(t, n).Returns(true)
	}
}

func TestUnhappyNumbers(t *testing.T) {
	for _, n := range []int{4, 2, 1_999_999_999, math.MaxInt32} {
		isHappy.Call(t, n).Returns(false)
	}
}

func TestSmallNumbers(t *testing.T) {
	for n := 1; n <= 300; n++ {
		isHappy.Call(t, n).Returns(simulate(n))
	}
}

func TestRandomLargeNumbers(t *testing.T) {
	for _, n := range problem.Ints(problem.Rand(), 200, 1, math.MaxInt32) {
		isHappy.Call(t, n).Returns(simulate(n))
	}
}
