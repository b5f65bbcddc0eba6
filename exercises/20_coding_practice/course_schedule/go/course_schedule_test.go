package schedule_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/course_schedule/go"
	"kit/check"
	"kit/problem"
)

var canFinish = problem.Func("canFinish", answer.UnderTest)

// hasChain reports whether a chain of that many prerequisites starts at course.
func hasChain(pairs [][]int, course, length int) bool {
	return length == 0 || slices.ContainsFunc(pairs, func(p []int) bool { return p[0] == course && hasChain(pairs, p[1], length-1) })
}

func TestChainCanBeFinished(t *testing.T) {
	canFinish.Call(t, 1, [][]int{}).Returns(true)
	canFinish.Call(t, 3, [][]int{{0, 1}, {1, 2}}).Returns(true)
}

func TestCycleCannotBeFinished(t *testing.T) {
	canFinish.Call(t, 3, [][]int{{0, 1}, {1, 2}, {2, 0}}).Returns(false)
	canFinish.Call(t, 2, [][]int{{1, 1}}).Returns(false)
}

func TestSharedPrerequisiteIsNotACycle(t *testing.T) {
	canFinish.Call(t, 4, [][]int{{0, 1}, {0, 2}, {1, 3}, {2, 3}}).Returns(true)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(500, 8) {
		var pairs [][]int
		for _, i := range rng.Perm(size * size)[:rng.IntN(min(size*size, 2*size))] {
			if a, b := i/size, i%size; a != b {
				pairs = append(pairs, []int{a, b})
			}
		}
		cyclic := slices.ContainsFunc(problem.Range(0, size), func(course int) bool { return hasChain(pairs, course, size) })
		canFinish.Call(t, size, pairs).Returns(!cyclic)
	}
}

func TestLargeCatalogIsFastEnough(t *testing.T) {
	canFinish.Large(t, 100, problem.Slice(196, func(i int) []int { return []int{i / 2, i/2 + 1 + i%2} })).Returns(true)

	for _, n := range problem.Growth(t, problem.Linear, 1_000, 128_000, "courses") {
		canFinish.Large(t, n, problem.Slice(n-1, func(i int) []int { return []int{i, i + 1} })).Returns(true)
		canFinish.Large(t, n, problem.Slice(n-1, func(i int) []int { return []int{i + 1, i} })).Returns(true)
		canFinish.Large(t, n, problem.Slice(n, func(i int) []int { return []int{i, (i + 1) % n} })).Returns(false)
		// Almost all the courses are available at once.
		canFinish.Large(t, n, problem.Slice(n-1, func(i int) []int { return []int{0, i + 1} })).Returns(true)
	}
}
