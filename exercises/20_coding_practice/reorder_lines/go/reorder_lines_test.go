package logs_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/reorder_lines/go"
	"kit/check"
	"kit/problem"
)

var reorderLogFiles = problem.Func("reorderLogFiles", answer.UnderTest)

func TestTextLinesComeFirst(t *testing.T) {
	reorderLogFiles.Call(t, []string{"b7 3 1", "a1 zoo", "a2 ant", "a0 1 2"}).Returns([]string{"a2 ant", "a1 zoo", "b7 3 1", "a0 1 2"})
}

func TestCounterLinesKeepTheirOrder(t *testing.T) {
	logs := []string{"b 9", "a 1 2", "d 123456789012345678901234567890", "c 5"}
	reorderLogFiles.Call(t, logs).Returns(logs)
}

func TestSortsByTheWholePayload(t *testing.T) {
	reorderLogFiles.Call(t, []string{"a1 ab c", "a2 a bc d", "z3 a bc"}).Returns([]string{"z3 a bc", "a2 a bc d", "a1 ab c"})
}

func TestBreaksTiesByID(t *testing.T) {
	reorderLogFiles.Call(t, []string{"a2 up", "a10 up", "a2 up"}).Returns([]string{"a10 up", "a2 up", "a2 up"})
}

func TestMatchesTheModelOnRandomSlices(t *testing.T) {
	// Go's unstable sorts happen to be stable for up to 12 elements.
	for rng, size := range check.Cases(300, 30) {
		var logs, text, counters []string
		for range size {
			words := check.Pick(rng, []string{"a", "ab", "z", "inf"}, []string{"0", "12", "9"})
			line := check.Pick(rng, "a ", "a1 ", "b ", "7 ", "dig1 ", "let1 ") + strings.Join(problem.Choices(rng, 1+rng.IntN(3), words...), " ")
			logs = append(logs, line)
			if words[0] == "a" {
				text = append(text, line)
			} else {
				counters = append(counters, line)
			}
		}
		slices.Sort(text)
		slices.SortStableFunc(text, func(a, b string) int { return slices.Compare(strings.Fields(a)[1:], strings.Fields(b)[1:]) })
		reorderLogFiles.Call(t, logs).Returns(append(text, counters...))
	}
}

func TestManyLinesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 300, 40_000, "lines") {
		logs := problem.Sorted(problem.Slice(size, func(int) string { return "id1 " + problem.String(rng, 12, "abcdefgh") }))
		reorderLogFiles.Large(t, problem.Reversed(logs)).Returns(logs)
		reorderLogFiles.Large(t, problem.Shuffled(rng, logs)).Returns(logs)
	}
}
