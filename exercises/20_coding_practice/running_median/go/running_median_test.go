package median_test

import (
	"testing"

	answer "exercises/20_coding_practice/running_median/go"
	"kit/check"
	"kit/problem"
)

// play adds the values, and reads the median whenever their number is a multiple of every.
// inOrder returns its argument in ascending or descending order.
func play(values []int, every int, inOrder func([]int) []int) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor")
		finder := answer.Constructor()
		for i, value := range values {
			s.Call("AddNum", value)
			finder.AddNum(value)
			if (i+1)%every == 0 {
				sorted := inOrder(values[:i+1])
				s.Call("FindMedian").Equal(finder.FindMedian(), float64(sorted[i/2]+sorted[(i+1)/2])/2)
			}
		}
	}
}

func TestOddCountHasAMiddleValue(t *testing.T) {
	problem.Sequence(t, play([]int{100_000, -100_000, 4}, 3, problem.Sorted))
}

func TestEvenCountUsesTheMean(t *testing.T) {
	problem.Sequence(t, play([]int{6, 1, 9}, 1, problem.Sorted))
}

func TestMatchesSortingOnRandomValues(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		problem.Sequence(t, play(problem.Ints(rng, size, -9, 9), 1+rng.IntN(3), problem.Sorted))
	}
}

func TestLongStreamIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogNPerCall, 1_000, 200_000, "values") {
		values := problem.Range(-size/2, size/2)
		unchanged := func(values []int) []int { return values }
		problem.LargeSequence(t, "adding descending values, with FindMedian after each one", play(problem.Reversed(values), 1, unchanged))
		problem.LargeSequence(t, "adding ascending values, with FindMedian after each one", play(values, 1, unchanged))
	}
}
