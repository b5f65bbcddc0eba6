package reverse_test

import (
	"testing"

	answer "exercises/20_coding_practice/list_reverse/go"
	"kit/check"
	"kit/problem"
)

var reverseList = problem.Func("reverseList", answer.UnderTest)

func TestEmptyListStaysEmpty(t *testing.T) {
	reverseList.Call(t, problem.List()).Returns(problem.List())
}

func TestReversesTheValues(t *testing.T) {
	reverseList.Call(t, problem.List(7)).Returns(problem.List(7))
	reverseList.Call(t, problem.List(1, 2)).Returns(problem.List(2, 1))
	reverseList.Call(t, problem.List(1, 2, 3)).Returns(problem.List(3, 2, 1))
}

func TestReversesRandomLists(t *testing.T) {
	for rng, size := range check.Cases(60, 20) {
		values := problem.Ints(rng, size, -5, 5)
		reverseList.Call(t, problem.List(values...)).Returns(problem.List(problem.Reversed(values)...))
	}
}

func TestLongListIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		values := problem.Ints(rng, size, -5_000, 5_000)
		reverseList.Large(t, problem.List(values...)).Returns(problem.List(problem.Reversed(values)...))
	}
}
