// Package problem tests the answers to coding problems:
//
//	var twoSum = problem.Func("twoSum", answer.UnderTest)
//
//	func TestFindsThePair(t *testing.T) {
//		twoSum.Call(t, []int{8, 3, 5, 6}, 9).ReturnsInAnyOrder([]int{1, 3})
//	}
//
// The answer gets copies of the arguments and a CPU time limit. A failure shows the original
// arguments, even if the answer panics or never returns. The limits apply to the whole process, so
// these tests must not call t.Parallel.
package problem

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"kit/check"
)

// A Function is the learner's function, or a test's wrapper around it.
type Function struct {
	name string
	f    reflect.Value
}

// Func prepares f for testing. For a wrapper, name can be a format with a %s for each argument, such
// as "firstBadVersion(%s), where version %s is the first bad one".
//
// If f returns nothing, it works in place, and its result is its first argument after the call.
func Func(name string, f any) Function { return Function{name, reflect.ValueOf(f)} }

// A Call runs when Satisfies or one of the Returns methods says what to expect.
type Call struct {
	function Function
	t        testing.TB
	args     []any
	limits   limits
	times    int
	maxKiB   uint64
}

// Call is for a small input. It allows a quarter of a second of CPU time.
func (f Function) Call(t testing.TB, args ...any) Call {
	return Call{function: f, t: t, args: args, limits: small, times: 1}
}

// Large is for an input that tests speed. It allows a second unless [Growth] sets the limit, and
// discards what the answer prints.
func (f Function) Large(t testing.TB, args ...any) Call {
	return Call{function: f, t: t, args: args, limits: large, times: 1}
}

// Times repeats the call within one time limit, which tells O(log n) from O(n). All the calls share
// one copy of the arguments, and the first one's result is checked.
func (c Call) Times(count int) Call {
	c.times = count
	return c
}

// MaxKiB limits the memory that the call allocates for slices, maps and strings. Allow at least 64.
func (c Call) MaxKiB(limit uint64) Call {
	c.maxKiB = limit
	return c
}

// Returns expects these results. A nil slice equals an empty one.
func (c Call) Returns(results ...any) {
	c.t.Helper()
	expected := pack(results)
	if actual := c.run(expected); !equal(actual, expected) {
		c.fail(expected, show(actual)+firstDifference(actual, expected))
	}
}

// ReturnsInAnyOrder expects a slice with the same elements, each the same number of times.
func (c Call) ReturnsInAnyOrder(expected any) {
	c.t.Helper()
	c.returnsUnordered(expected, 1, " in any order")
}

// ReturnsGroups is like ReturnsInAnyOrder, but the inner slices may be in any order too.
func (c Call) ReturnsGroups(expected any) {
	c.t.Helper()
	c.returnsUnordered(expected, 2, " in any order, also within each group")
}

func (c Call) returnsUnordered(expected any, levels int, note string) {
	c.t.Helper()
	description := prose(show(expected) + note)
	actual := c.run(description)
	if !slices.Equal(sortedKeys(actual, levels), sortedKeys(expected, levels)) {
		// The answer's order may come from a map, and a message must be the same on every run.
		c.fail(description, show(sorted(actual, levels))+" in some order"+unorderedDifference(actual, expected, levels))
	}
}

// ReturnsAbout expects a float64 within 10^-5 of expected.
func (c Call) ReturnsAbout(expected float64) {
	c.t.Helper()
	c.Satisfies(fmt.Sprintf("%.10g (within 0.00001)", expected), func(actual float64) bool {
		return math.Abs(actual-expected) <= 1e-5
	})
}

// Satisfies expects a result for which accepts, a func(T) bool, returns true. It never passes a list
// or a tree that has a cycle to accepts.
func (c Call) Satisfies(description string, accepts any) {
	c.t.Helper()
	actual := c.run(prose(description))
	if !reflect.ValueOf(accepts).Call([]reflect.Value{reflect.ValueOf(actual)})[0].Bool() {
		c.fail(prose(description), show(actual))
	}
}

// run returns the call's result, or ends the test if there is none to compare.
func (c Call) run(expected any) any {
	c.t.Helper()
	var args, returned []reflect.Value
	for _, arg := range c.args {
		args = append(args, reflect.ValueOf(clone(arg)))
	}
	supervise(c.t, c.limits, func(bool) expectation {
		return expectation{c.describe(), show(expected)}
	}, func() {
		limitAllocations(c.maxKiB, func() { returned = c.function.f.Call(args) })
		for range c.times - 1 {
			c.function.f.Call(args)
		}
	})
	if len(returned) == 0 {
		returned = args[:1]
	}
	var results []any
	for _, value := range returned {
		result := value.Interface()
		if reachesANodeTwice(result) {
			c.fail(expected, show(result)+", in which the same node is reached twice")
		}
		results = append(results, result)
	}
	return pack(results)
}

func (c Call) describe() string {
	text := showCall(c.function.name, c.args)
	if c.times > 1 {
		text += ", called " + withCommas(c.times) + " times"
	}
	if c.function.f.Type().NumOut() == 0 {
		text += "\nthe first argument after the call:"
	}
	return text
}

func (c Call) fail(expected any, actual string) {
	c.t.Helper()
	check.Fail(c.t, c.describe(), show(expected), actual)
}

func showCall(name string, args []any) string {
	if !strings.Contains(name, "%") {
		return name + show(tuple(args))
	}
	return fmt.Sprintf(name, Slice(len(args), func(i int) any { return show(args[i]) })...)
}
