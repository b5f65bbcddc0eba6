// Package check has assertions, awkward values and random cases for the tests of Go exercises.
//
// An assertion's what argument names the call and its input, as in `Get("a") after Delete("a")`. A
// failure prints it above the expected and the actual result, and ends the test. Like t.Fatal,
// assertions must run on the test's own goroutine.
package check

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"kit/events"
)

// Fail ends the test with two descriptions, in the same layout as the other assertions. An expected
// result that starts with "at most" is a limit on the code's work.
func Fail(t testing.TB, what, expected, actual string) {
	t.Helper()
	start := what + "\nexpected: " + expected + "\nactual:   "
	facts := events.Facts{Quote: start, Input: what, Expected: expected, Actual: actual}
	if strings.HasPrefix(expected, "at most ") {
		facts.Kind = events.WorkLimit
	}
	events.Report(t, facts)
	t.Fatalf("%s%s", start, actual)
}

// Equal compares values deeply. Unlike reflect.DeepEqual, it accepts what a caller wouldn't tell
// apart: a nil slice or map for an empty one, an error that wraps the expected one, and the same
// instant in another time zone. The values must not contain cycles.
func Equal[T any](t testing.TB, what string, actual, expected T) {
	t.Helper()
	if !equal(reflect.ValueOf(&actual).Elem(), reflect.ValueOf(&expected).Elem()) {
		shownActual, shownExpected := showDifference(actual, expected)
		Fail(t, what, shownExpected, shownActual)
	}
}

// AnyOrder checks that two slices have the same elements, each the same number of times.
func AnyOrder[T cmp.Ordered](t testing.TB, what string, actual, expected []T) {
	t.Helper()
	Equal(t, what+", in any order", slices.Sorted(slices.Values(actual)), slices.Sorted(slices.Values(expected)))
}

// ErrorIs checks errors.Is(actual, expected).
func ErrorIs(t testing.TB, what string, actual, expected error) {
	t.Helper()
	if errors.Is(actual, expected) {
		return
	}
	shown := Show(actual)
	if actual != nil && expected != nil {
		shown += ", which errors.Is doesn't match"
	}
	Fail(t, what, Show(expected), shown)
}

// NoError checks that err is nil.
func NoError(t testing.TB, what string, err error) {
	t.Helper()
	if err != nil {
		Fail(t, what, "no error", Show(err))
	}
}

// AtMost checks a budget, such as a number of calls.
func AtMost[T cmp.Ordered](t testing.TB, what string, actual, limit T) {
	t.Helper()
	if actual > limit {
		Fail(t, what, fmt.Sprint("at most ", limit), fmt.Sprint(actual))
	}
}
