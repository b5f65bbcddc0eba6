package bipartition_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/two_camps/go"
	"kit/check"
	"kit/problem"
)

var possibleBipartition = problem.Func("possibleBipartition", answer.UnderTest)

func TestOddCycleIsImpossible(t *testing.T) {
	possibleBipartition.Call(t, 3, [][]int{{1, 2}, {2, 3}}).Returns(true)
	possibleBipartition.Call(t, 3, [][]int{{1, 2}, {2, 3}, {1, 3}}).Returns(false)
	possibleBipartition.Call(t, 5, [][]int{{1, 2}, {2, 3}, {3, 4}, {4, 5}, {1, 5}}).Returns(false)
}

func TestServicesNeedNotBeConnected(t *testing.T) {
	possibleBipartition.Call(t, 1, [][]int{}).Returns(true)
	possibleBipartition.Call(t, 4, [][]int{{2, 3}, {3, 4}, {2, 4}}).Returns(false)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(500, 9) {
		var pairs [][]int
		for b := range size {
			for a := range b {
				if rng.IntN(size) < 2 {
					pairs = append(pairs, []int{a + 1, b + 1})
				}
			}
		}
		possible := false
		for mask := range 1 << size {
			possible = possible || !slices.ContainsFunc(pairs, func(p []int) bool { return mask>>p[0]&1 == mask>>p[1]&1 })
		}
		possibleBipartition.Call(t, size, problem.Shuffled(rng, pairs)).Returns(possible)
	}
}

func TestManyServicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 800, 100_000, "services") {
		n := size / 2 * 2
		path := problem.Slice(n-1, func(i int) []int { return []int{i + 1, i + 2} })
		possibleBipartition.Large(t, n, append(path, []int{1, n})).Returns(true)
		possibleBipartition.Large(t, n, append(problem.Reversed(path), []int{2, n})).Returns(false)
		possibleBipartition.Large(t, n, problem.Slice(n-1, func(i int) []int { return []int{1, i + 2} })).Returns(true)
		// Each pair is a connected component of its own.
		possibleBipartition.Large(t, n, problem.Slice(n/2, func(i int) []int { return []int{2*i + 1, 2*i + 2} })).Returns(true)
	}
}
