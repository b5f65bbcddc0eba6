package turns

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"kit/check"
)

// An Op is a call that never has to wait for another one.
type Op struct {
	name string
	call func() string
}

// Do returns an Op. Its result must not depend on the time of day or on chance.
func Do[T any](name string, call func() T) Op {
	return Op{name, func() string { return check.Show(call()) }}
}

// Atomic checks that racing calls behave as they do one at a time, in some order. setup builds a new
// object, and returns up to five calls to race, along with one that then reveals the object's state.
// The answer is its own model here, so other tests have to check its sequential behavior.
func Atomic(t *testing.T, schedules int, situation string, setup func() (racing []Op, afterward Op)) {
	t.Helper()
	outcome := func(run func(calls ...func())) string {
		racing, afterward := setup()
		lines, calls := make([]string, len(racing)), make([]func(), len(racing))
		for i, op := range racing {
			calls[i] = func() { lines[i] = op.name + ": " + op.call() }
		}
		run(calls...)
		return strings.Join(append(lines, "afterward, "+afterward.name+": "+afterward.call()), "\n  ")
	}
	possible := map[string]bool{}
	explore(t, 1, setup, func(*testing.T) {
		for n, exists := 0, true; exists; n++ {
			possible[outcome(func(calls ...func()) { exists = runPermutation(n, calls) })] = true
		}
	})
	explore(t, schedules, setup, func(t *testing.T) {
		if actual := outcome(Together); !possible[actual] {
			expected, found := closestDifference(actual, slices.Sorted(maps.Keys(possible)))
			check.Fail(t, situation+", these calls raced, and no order of them explains the results:\n  "+actual,
				"for example, "+expected, found)
		}
	})
}

// runPermutation makes the calls in their nth order, and returns false if n had to wrap around.
func runPermutation(n int, calls []func()) bool {
	for len(calls) > 0 {
		i := n % len(calls)
		calls[i]()
		n /= len(calls)
		calls = slices.Delete(calls, i, i+1)
	}
	return n == 0
}

// closestDifference returns the lines in which the most similar outcome differs from the actual one.
func closestDifference(actual string, possible []string) (expected, found string) {
	lines := strings.Split(actual, "\n  ")
	fewest := len(lines) + 1
	for _, outcome := range possible {
		var theirs, ours []string
		for i, line := range strings.SplitN(outcome, "\n  ", len(lines)) {
			if line != lines[i] {
				theirs, ours = append(theirs, line), append(ours, lines[i])
			}
		}
		if len(ours) < fewest {
			fewest, expected, found = len(ours), strings.Join(theirs, "; "), strings.Join(ours, "; ")
		}
	}
	return expected, found
}
