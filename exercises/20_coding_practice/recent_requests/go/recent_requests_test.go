package recent_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/recent_requests/go"
	"kit/check"
	"kit/problem"
)

func pings(times ...int) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor")
		counter := answer.Constructor()
		for i, now := range times {
			expired, _ := slices.BinarySearch(times, now-3000)
			s.Call("Ping", now).Equal(counter.Ping(now), i+1-expired)
		}
	}
}

func TestCountsRecentRequests(t *testing.T) {
	problem.Sequence(t, pings(1, 2, 100))
}

func TestWindowIncludesBothEnds(t *testing.T) {
	problem.Sequence(t, pings(50, 2000, 3050, 3051))
}

func TestManyRequestsCanExpireAtOnce(t *testing.T) {
	problem.Sequence(t, pings(1, 2, 3, 9000, 9000+1<<16, 1e9))
}

func TestMatchesTheModelOnRandomTimes(t *testing.T) {
	for rng, size := range check.Cases(100, 30) {
		gaps := problem.Choices(rng, size, 1, 2, 500, 1000, 2999, 3000)
		problem.Sequence(t, pings(problem.Slice(size, func(i int) int { return problem.Sum(gaps[:i+1]) })...))
	}
}

func TestManyCallsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 150, 256_000, "calls") {
		problem.LargeSequence(t, "one call to Ping per millisecond", func(s *problem.Steps) {
			counter := answer.Constructor()
			for now := 1; now <= size; now++ {
				// Recording every call would take longer than the calls themselves.
				if actual, expected := counter.Ping(now), min(now, 3001); actual != expected {
					s.Call("Ping", now).Equal(actual, expected)
				}
			}
		})
	}
}
