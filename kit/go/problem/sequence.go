package problem

import (
	"slices"
	"strings"
	"sync"
	"testing"
)

// A failure shows up to maxSteps earlier calls. Of a longer history, it shows the last recentSteps.
const maxSteps, recentSteps = 40, 5

// Steps records the calls on a type with methods, so that a failure can show them.
type Steps struct {
	mu     sync.Mutex
	count  int
	first  step
	recent [maxSteps + 1]step // A ring buffer.
	// expected is set once a result is wrong.
	expected string
}

type step struct {
	name string
	args []any
}

// Sequence runs calls with the limits of [Function.Call]. It runs on another goroutine, so it has to
// fail through [Steps.Equal] or [Reject] instead of t.
//
//	problem.Sequence(t, func(s *problem.Steps) {
//		s.Call("Constructor")
//		counter := answer.Constructor()
//		s.Call("Ping", 50).Equal(counter.Ping(50), 1)
//	})
func Sequence(t testing.TB, calls func(*Steps)) {
	t.Helper()
	s := &Steps{}
	supervise(t, small, func(bool) expectation { return s.describe() }, func() { calls(s) })
}

// LargeSequence has the limits of [Function.Large], so compute costly expected values beforehand.
// The call at which the time runs out varies, so that failure shows only the summary.
func LargeSequence(t testing.TB, summary string, calls func(*Steps)) {
	t.Helper()
	s := &Steps{}
	supervise(t, large, func(overLimit bool) expectation {
		if overLimit {
			return expectation{summary, "all calls finish within the time limit"}
		}
		last := s.describe()
		return expectation{summary + "\n" + last.input, last.expected}
	}, func() { calls(s) })
}

// Call records the call that the test is about to make, with copies of its arguments.
func (s *Steps) Call(name string, args ...any) *Steps {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := &s.recent[s.count%len(s.recent)]
	next.name, next.args = name, next.args[:0]
	for _, arg := range args {
		next.args = append(next.args, clone(arg))
	}
	if s.count == 0 {
		s.first = step{name, slices.Clone(next.args)}
	}
	s.count++
	return s
}

// Equal checks the result of the last call.
func (s *Steps) Equal(actual, expected any) {
	if !equal(actual, expected) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.expected = show(expected)
		Reject("%s%s", show(actual), firstDifference(actual, expected))
	}
}

func (s *Steps) describe() expectation {
	s.mu.Lock()
	defer s.mu.Unlock()
	calls, start := []string{showCall(s.first.name, s.first.args)}, 1
	if s.count > len(s.recent) {
		start = s.count - recentSteps - 1
		calls = append(calls, "("+withCommas(start-1)+" more calls)")
	}
	for i := start; i < s.count; i++ {
		call := s.recent[i%len(s.recent)]
		calls = append(calls, showCall(call.name, call.args))
	}
	last := len(calls) - 1
	if last == 0 {
		return expectation{calls[0], s.expected}
	}
	return expectation{calls[last] + "\nafter:    " + strings.Join(calls[:last], ", "), s.expected}
}
