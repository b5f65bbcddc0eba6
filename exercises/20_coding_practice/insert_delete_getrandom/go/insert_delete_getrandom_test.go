package randomset_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/insert_delete_getrandom/go"
	"kit/check"
	"kit/problem"
)

func TestReportsWhetherTheSetChanged(t *testing.T) {
	for _, val := range []int{7, 0, math.MinInt32, math.MaxInt32} {
		problem.Sequence(t, func(s *problem.Steps) {
			set := newSet(s)
			set.remove(val)
			set.insert(val, val)
			set.remove(val, val)
			set.insert(val)
		})
	}
}

func TestPicksOnlyValuesThatArePresent(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		set := newSet(s)
		set.insert(1, 2, 3)
		set.remove(1)
		set.pickAll()
	})
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		problem.Sequence(t, func(s *problem.Steps) {
			set := newSet(s)
			for _, val := range problem.Choices(rng, size, -1, 0, 1, 2, 1<<16) {
				check.Pick(rng, set.insert, set.remove)(val)
				if len(set.model) > 0 && rng.IntN(8) == 0 {
					set.pickAll()
				}
			}
			set.insert(2)
			set.pickAll()
		})
	}
}

func TestPicksEachValueEquallyOften(t *testing.T) {
	problem.LargeSequence(t, "picks from the set {1, 3, 9}", func(s *problem.Steps) {
		set := newSet(s)
		set.insert(1, 2, 3, 3, 4, 9)
		set.remove(2, 4)
		picks := set.pick(18_000)

		counts, repeats := map[int]int{}, 0
		for i, val := range picks {
			counts[val]++
			if i%2 == 1 && val == picks[i-1] {
				repeats++
			}
		}
		for _, val := range []int{1, 3, 9} {
			problem.RequireShare(fmt.Sprint("returned ", val), counts[val], len(picks), 1.0/3)
		}
		problem.RequireShare("returned the same value twice in a row", repeats, len(picks)/2, 1.0/3)
	})
}

func TestPicksFromAllOfALargeSet(t *testing.T) {
	problem.LargeSequence(t, "picks from the values 0 to 2,999", func(s *problem.Steps) {
		set := newSet(s)
		set.insert(problem.Range(0, 3_000)...)
		picks := set.pick(9_000)
		low := slices.DeleteFunc(slices.Clone(picks), func(val int) bool { return val >= 1_000 })
		problem.RequireShare("returned a value below 1,000", len(low), len(picks), 1.0/3)
	})
}

func TestALargeSetIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.ConstantPerCall, 500, 64_000, "values") {
		var set answer.RandomizedSet
		values := problem.Distinct(rng, size, 1, size)
		// The oldest values go first, and then the others in a random order.
		removed := slices.Concat(values[:size/4], problem.Shuffled(rng, values[size/4:size-1]))

		// Recording every call would take longer than the calls themselves.
		problem.LargeSequence(t, "Insert every value twice", func(s *problem.Steps) {
			set = answer.Constructor()
			for i := range 2 * size {
				if val, isNew := values[i%size], i < size; set.Insert(val) != isNew {
					s.Call("Insert", val).Equal(!isNew, isNew)
				}
			}
		})
		problem.LargeSequence(t, "Remove all values but one, with GetRandom in between", func(s *problem.Steps) {
			for i, val := range removed {
				if !set.Remove(val) {
					s.Call("Remove", val).Equal(false, true)
				}
				if set.Remove(val) {
					s.Call("Remove", val).Equal(true, false)
				}
				if i%4 == 0 {
					set.GetRandom()
				}
			}
		})
		problem.LargeSequence(t, "GetRandom on a set that has shrunk to one value", func(s *problem.Steps) {
			for range size / 4 {
				if val := set.GetRandom(); val != values[size-1] {
					s.Call("GetRandom").Equal(val, values[size-1])
				}
			}
		})
	}
}

// A checkedSet compares each call with a model.
type checkedSet struct {
	steps  *problem.Steps
	actual answer.RandomizedSet
	model  map[int]bool
}

func newSet(s *problem.Steps) *checkedSet {
	s.Call("Constructor")
	return &checkedSet{s, answer.Constructor(), map[int]bool{}}
}

func (c *checkedSet) insert(values ...int) {
	for _, val := range values {
		c.steps.Call("Insert", val).Equal(c.actual.Insert(val), !c.model[val])
		c.model[val] = true
	}
}

func (c *checkedSet) remove(values ...int) {
	for _, val := range values {
		c.steps.Call("Remove", val).Equal(c.actual.Remove(val), c.model[val])
		delete(c.model, val)
	}
}

func (c *checkedSet) pick(times int) []int {
	c.steps.Call("GetRandom")
	return problem.Slice(times, func(int) int { return c.actual.GetRandom() })
}

// pickAll picks often enough to see every value of a set of up to five.
func (c *checkedSet) pickAll() {
	const times = 150
	picked := slices.Compact(problem.Sorted(c.pick(times)))
	if present := slices.Sorted(maps.Keys(c.model)); !slices.Equal(picked, present) {
		problem.Reject("%d calls returned %s, but the set holds %s", times, check.Show(picked), check.Show(present))
	}
}
