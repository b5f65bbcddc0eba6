package creation_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	. "exercises/15_terraform/tf_creation_order/go"
	"kit/check"
)

func TestIndependentResourcesAreInStepOne(t *testing.T) {
	expect(t, graph{"disk": nil, "room": {}})
	expect(t, nil)
}

func TestAResourceFollowsItsLatestDependency(t *testing.T) {
	expect(t, graph{"server": {"rack", "disk"}, "rack": {"room"}, "room": nil, "disk": nil})
}

func TestASharedDependencyIsNotACycle(t *testing.T) {
	expect(t, graph{"app": {"db", "cache"}, "db": {"net"}, "cache": {"net", "net"}, "net": nil})
}

func TestTheErrorNamesAResourceOnTheCycle(t *testing.T) {
	expect(t, graph{"a": {"a"}})
	for range 50 { // The result may depend on the order of the map.
		expect(t, graph{"a": {"b"}, "b": {"c"}, "c": {"d", "b"}, "d": nil, "e": {"a"}})
		expect(t, graph{"a": {"c"}, "b": {"a", "b"}, "c": {"c"}})
	}
}

func TestRandomGraphs(t *testing.T) {
	for rng, size := range check.Cases(400, 8) {
		needs, order := graph{}, rng.Perm(size)
		name := func(i int) string { return string(rune('a' + order[i])) }
		for i := range size {
			needs[name(i)] = nil
			for range 3 {
				if j := rng.IntN(size); j < i || rng.IntN(12) == 0 {
					needs[name(i)] = append(needs[name(i)], name(j))
				}
			}
		}
		expect(t, needs)
	}
}

func TestDoesNotExploreEveryPath(t *testing.T) {
	needs, below := graph{}, []string{}
	for i := range 40 {
		a, b := fmt.Sprint("a", i), fmt.Sprint("b", i)
		needs[a], needs[b], below = below, slices.Clone(below), []string{a, b}
	}
	expect(t, needs)
}

type graph = map[string][]string

// model follows all paths from each resource at once, one edge at a time.
func model(needs graph) (steps map[string]int, onCycle []string) {
	steps = map[string]int{}
	for resource := range needs {
		for reached := []string{resource}; len(reached) > 0 && steps[resource] < len(needs); steps[resource]++ {
			var next []string
			for _, name := range reached {
				next = append(next, needs[name]...)
			}
			if slices.Contains(next, resource) {
				onCycle = append(onCycle, resource)
				break
			}
			slices.Sort(next)
			reached = slices.Compact(next)
		}
	}
	slices.Sort(onCycle)
	return steps, onCycle
}

func expect(t *testing.T, needs graph) {
	t.Helper()
	what := "Steps(" + check.Show(needs) + ")"
	defer check.ReportPanic(t, what)
	expected, onCycle := model(needs)
	steps, err := Steps(needs)
	var cycle *CycleError
	switch isCycle := errors.As(err, &cycle); {
	case isCycle && cycle == nil:
		check.Fail(t, what, "a nil error, or a cycle", "a non-nil error that holds a nil *CycleError")
	case onCycle == nil:
		check.NoError(t, what, err)
		check.Equal(t, what, steps, expected)
	case !isCycle || !slices.Contains(onCycle, cycle.Resource):
		check.Fail(t, "the error from "+what, "a *CycleError with one of "+check.Show(onCycle), check.Show(err))
	}
}
