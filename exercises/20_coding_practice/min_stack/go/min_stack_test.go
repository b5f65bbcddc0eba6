package minstack_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/min_stack/go"
	"kit/check"
	"kit/problem"
)

// In a script, these stand for a call. Any other number is pushed.
const (
	pop = math.MinInt + iota
	top
	getMin
)

// play compares a stack with a model. It skips the calls that an empty stack doesn't allow.
func play(script ...int) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor")
		stack := answer.Constructor()
		values, minimums := make([]int, 0, len(script)), []int{math.MaxInt}
		for _, op := range script {
			depth := len(values)
			switch {
			case op > getMin:
				s.Call("Push", op)
				stack.Push(op)
				values, minimums = append(values, op), append(minimums, min(op, minimums[depth]))
			case depth == 0:
				continue
			case op == pop:
				s.Call("Pop")
				stack.Pop()
				values, minimums = values[:depth-1], minimums[:depth]
			case op == top:
				s.Call("Top").Equal(stack.Top(), values[depth-1])
			default:
				s.Call("GetMin").Equal(stack.GetMin(), minimums[depth])
			}
		}
	}
}

func TestPopRestoresThePreviousMinimum(t *testing.T) {
	problem.Sequence(t, play(5, 2, getMin, pop, getMin, top))
}

func TestMinimumMayOccurTwice(t *testing.T) {
	problem.Sequence(t, play(5, 2, 2, pop, getMin, pop, getMin))
}

func TestEmptiedStackForgetsItsMinimum(t *testing.T) {
	problem.Sequence(t, play(1, pop, 7, getMin, top))
}

func TestHandlesExtremeValues(t *testing.T) {
	const lowest, highest = math.MinInt32, math.MaxInt32
	problem.Sequence(t, play(highest, getMin, lowest, getMin, highest, top, pop, pop, getMin))
}

func TestStacksAreIndependent(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		s.Call("a := Constructor")
		a := answer.Constructor()
		s.Call("b := Constructor")
		b := answer.Constructor()
		s.Call("a.Push", 5)
		a.Push(5)
		s.Call("b.Push", 2)
		b.Push(2)
		s.Call("a.GetMin").Equal(a.GetMin(), 5)
		s.Call("a.Top").Equal(a.Top(), 5)
	})
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(500, 39) {
		script := problem.Choices(rng, size, -9, -1, 0, 1, 2, 10, pop, pop, pop, pop, top, getMin, getMin)
		problem.Sequence(t, play(append(script, getMin, top)...))
	}
}

func TestLargeStacksAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 500, 64_000, "values") {
		ascending := problem.Range(0, size)
		drain := problem.Repeat(size, getMin, top, pop)

		script := slices.Concat(problem.Reversed(ascending), drain)
		problem.LargeSequence(t, "Push descending values, then GetMin, Top and Pop each", play(script...))

		script = slices.Concat(ascending, problem.Repeat(size/2, -1, pop, getMin))
		problem.LargeSequence(t, "Push ascending values, then Push and Pop many minimums", play(script...))
	}
}
