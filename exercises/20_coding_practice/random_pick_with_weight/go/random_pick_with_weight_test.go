package weighted_test

import (
	"fmt"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/random_pick_with_weight/go"
	"kit/check"
	"kit/problem"
)

func TestASingleIndexIsAlwaysPicked(t *testing.T) {
	picksInProportion(t, []int{5}, 100)
	picksInProportion(t, []int{1}, 100)
}

func TestPicksInProportionToTheWeights(t *testing.T) {
	picksInProportion(t, []int{1, 3}, 8_000)
	picksInProportion(t, []int{3, 1, 2}, 8_000)
	picksInProportion(t, []int{100_000, 25_000, 75_000}, 8_000)
}

func TestPicksAreIndependent(t *testing.T) {
	problem.LargeSequence(t, "picks from two equal weights", func(s *problem.Steps) {
		const pairs = 4_000
		picker, repeats := newPicker(s, []int{1, 1}), 0
		for range pairs {
			if first := picker.PickIndex(); picker.PickIndex() == first {
				repeats++
			}
		}
		problem.RequireShare("returned the same index twice in a row", repeats, pairs, 0.5)
	})
}

func TestPicksInProportionToRandomWeights(t *testing.T) {
	for rng, size := range check.Cases(12, 8) {
		picksInProportion(t, problem.Ints(rng, size+1, 1, 5), 8_000)
	}
}

func TestASmallWeightKeepsItsShare(t *testing.T) {
	picksInProportion(t, []int{1, 249}, 40_000)
	picksInProportion(t, []int{249, 1}, 40_000)
}

func TestManyWeightsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogNPerCall, 500, 100_000, "weights") {
		half := size / 2
		// Their sum doesn't fit in 32 bits.
		heavy := slices.Concat(problem.Repeat(half, 50_000), problem.Repeat(half, 100_000))
		timePicks(t, "large weights, which are twice as large in the second half", heavy, half)
		timePicks(t, "weights of 1, and then a very large one", append(problem.Repeat(size-1, 1), size), size-1)
	}
}

func picksInProportion(t *testing.T, w []int, picks int) {
	t.Helper()
	problem.LargeSequence(t, fmt.Sprintf("%d picks", picks), func(s *problem.Steps) {
		for i, count := range countPicks(newPicker(s, w), len(w), picks) {
			problem.RequireShare(fmt.Sprint("returned ", i), count, picks, float64(w[i])/float64(problem.Sum(w)))
		}
	})
}

// timePicks times the constructor and the picks separately, and checks the share of w[:split].
func timePicks(t *testing.T, weights string, w []int, split int) {
	t.Helper()
	var picker *answer.Solution
	problem.LargeSequence(t, "Constructor with "+weights, func(s *problem.Steps) { picker = newPicker(s, w) })

	picks := len(w) / 4
	share := float64(problem.Sum(w[:split])) / float64(problem.Sum(w))
	problem.LargeSequence(t, "picks from "+weights, func(s *problem.Steps) {
		s.Call("PickIndex")
		hits := problem.Sum(countPicks(picker, len(w), picks)[:split])
		problem.RequireShare("returned the index of a smaller weight", hits, picks, share)
	})
}

// newPicker also records the call to PickIndex that follows.
func newPicker(s *problem.Steps, w []int) *answer.Solution {
	s.Call("Constructor", w)
	picker := answer.Constructor(slices.Clone(w))
	s.Call("PickIndex")
	return &picker
}

func countPicks(picker *answer.Solution, n, picks int) []int {
	counts := make([]int, n)
	for range picks {
		i := picker.PickIndex()
		if i < 0 || i >= n {
			problem.Reject("%d, which is not an index of w", i)
		}
		counts[i]++
	}
	return counts
}
