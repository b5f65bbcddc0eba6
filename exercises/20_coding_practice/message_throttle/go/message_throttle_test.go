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
	times := problem.Slice(120_000, func(i int) int { return i / 10_500 })
	messages := problem.Slice(120_000, func(i int) string { return "error " + strconv.Itoa(i%100_000) })
	problem.LargeSequence(t, "120,000 calls with 100,000 different messages in 12 seconds", calls(times, messages...))
}
