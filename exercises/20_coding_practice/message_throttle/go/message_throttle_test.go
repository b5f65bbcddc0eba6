package throttle_test

import (
	"strconv"
	"testing"

	answer "exercises/20_coding_practice/message_throttle/go"
	"kit/check"
	"kit/problem"
)

func calls(times []int, messages ...string) func(*problem.Steps) {
	allowed, allowedFrom := make([]bool, len(times)), map[string]int{}
	for i, message := range messages {
		if times[i] >= allowedFrom[message] {
			allowed[i], allowedFrom[message] = true, times[i]+10
		}
	}
	return func(s *problem.Steps) {
		s.Call("Constructor")
		logger := answer.Constructor()
		for i, message := range messages {
			s.Call("ShouldPrintMessage", times[i], message).Equal(logger.ShouldPrintMessage(times[i], message), allowed[i])
		}
	}
}

func TestMessagesAreIndependent(t *testing.T) {
	problem.Sequence(t, calls([]int{0, 0, 0, 1, 1, 1}, "a", "b", "a", "A", "b", "a "))
}

func TestPrintsAgainAfter10Seconds(t *testing.T) {
	problem.Sequence(t, calls([]int{3, 13, 22, 1e9, 1e9}, problem.Repeat(5, "a")...))
}

func TestRejectionDoesNotExtendTheWait(t *testing.T) {
	problem.Sequence(t, calls([]int{100, 105, 109, 110}, problem.Repeat(4, "disk full")...))
}

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(200, 30) {
		problem.Sequence(t, calls(problem.Sorted(problem.Ints(rng, size, 0, 44)), problem.Choices(rng, size, "up", "down", "slow")...))
	}
}

func TestManyMessagesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 1_000, 120_000, "calls") {
		times := problem.Slice(size, func(i int) int { return i * 12 / size })
		messages := problem.Slice(size, func(i int) string { return "error " + strconv.Itoa(i%(size*7/8)) })
		problem.LargeSequence(t, "a burst of mostly different messages in 12 seconds", calls(times, messages...))
	}
}
