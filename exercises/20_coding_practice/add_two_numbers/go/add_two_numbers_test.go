package addition_test

import (
	"math/big"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/add_two_numbers/go"
	"kit/check"
	"kit/problem"
)

var addTwoNumbers = problem.Func("addTwoNumbers", answer.UnderTest)

func digits(number *big.Int) *problem.ListNode {
	text := number.String()
	return problem.List(problem.Slice(len(text), func(i int) int { return int(text[len(text)-1-i] - '0') })...)
}

func TestAddsWithoutACarry(t *testing.T) {
	addTwoNumbers.Call(t, problem.List(0), problem.List(0)).Returns(problem.List(0))
	addTwoNumbers.Call(t, problem.List(1, 2), problem.List(3, 4)).Returns(problem.List(4, 6))
}

func TestLengthsMayDiffer(t *testing.T) {
	addTwoNumbers.Call(t, problem.List(1, 2), problem.List(3, 0, 4)).Returns(problem.List(4, 2, 4))
	addTwoNumbers.Call(t, problem.List(0, 0, 0, 7), problem.List(0)).Returns(problem.List(0, 0, 0, 7))
}

func TestCarryCanAddADigit(t *testing.T) {
	addTwoNumbers.Call(t, problem.List(5), problem.List(5)).Returns(problem.List(0, 1))
	addTwoNumbers.Call(t, problem.List(8, 5, 9), problem.List(7, 6)).Returns(problem.List(5, 2, 0, 1))
	addTwoNumbers.Call(t, problem.List(1), problem.List(9, 9, 9)).Returns(problem.List(0, 0, 0, 1))
	addTwoNumbers.Call(t, problem.List(9, 9, 9), problem.List(1)).Returns(problem.List(0, 0, 0, 1))
}

func TestMatchesBigIntegerAddition(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		var a, b, sum big.Int
		a.SetString(problem.String(rng, 1+rng.IntN(size), "001234567899"), 10)
		b.SetString(problem.String(rng, 1+rng.IntN(size), "001234567899"), 10)
		addTwoNumbers.Call(t, digits(&a), digits(&b)).Returns(digits(sum.Add(&a, &b)))
	}
}

func TestLongNumbersAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "digits") {
		nines := problem.List(problem.Repeat(size, 9)...)
		doubled := slices.Concat([]int{8}, problem.Repeat(size-1, 9), []int{1})
		addTwoNumbers.Large(t, nines, nines).Returns(problem.List(doubled...))

		powerOfTen := problem.List(append(make([]int, size), 1)...)
		addTwoNumbers.Large(t, nines, problem.List(1)).Returns(powerOfTen)
		addTwoNumbers.Large(t, problem.List(1), nines).Returns(powerOfTen)
	}
}
