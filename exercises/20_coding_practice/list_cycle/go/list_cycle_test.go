package cycle_test

import (
	"testing"

	answer "exercises/20_coding_practice/list_cycle/go"
	"kit/problem"
)

var hasCycle = problem.Func("hasCycle", answer.UnderTest)

func TestListThatEnds(t *testing.T) {
	hasCycle.Call(t, problem.List()).Returns(false)
	hasCycle.Call(t, problem.List(3, 5, 8)).Returns(false)
}

func TestListWithACycle(t *testing.T) {
	hasCycle.Call(t, problem.CyclicList([]int{3}, 0)).Returns(true)
	hasCycle.Call(t, problem.CyclicList([]int{3, 5, 8}, 1)).Returns(true)
}

func TestEqualValuesAreNotACycle(t *testing.T) {
	for _, value := range []int{0, -1, 100_000, -100_000} {
		hasCycle.Call(t, problem.List(problem.Repeat(5, value)...)).Returns(false)
	}
}

func TestEveryShapeOfShortList(t *testing.T) {
	for size := 1; size <= 12; size++ {
		for cycle := -1; cycle < size; cycle++ {
			hasCycle.Call(t, problem.CyclicList(problem.Range(0, size), cycle)).Returns(cycle >= 0)
		}
	}
}

func TestLongListsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		for _, cycle := range []int{-1, size * 3 / 8} {
			hasCycle.Large(t, problem.CyclicList(problem.Range(-size/2, size/2), cycle)).Returns(cycle >= 0)
		}
	}
}
