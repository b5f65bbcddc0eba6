package window_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/min_cover_window/go"
	"kit/check"
	"kit/problem"
)

var minWindow = problem.Func("minWindow", answer.UnderTest)

func shortestWindows(s, query string) (windows []string) {
	for length := 1; length <= len(s) && windows == nil; length++ {
		for start := range len(s) - length + 1 {
			window := s[start : start+length]
			lacks := func(r rune) bool { return strings.Count(window, string(r)) < strings.Count(query, string(r)) }
			if !strings.ContainsFunc(query, lacks) {
				windows = append(windows, window)
			}
		}
	}
	return windows
}

func TestRepeatedLettersCount(t *testing.T) {
	minWindow.Call(t, "axxbaca", "aab").Returns("baca")
	minWindow.Call(t, "a", "aa").Returns("")
}

func TestWindowMayBeTheWholeString(t *testing.T) {
	minWindow.Call(t, "zxA", "Az").Returns("zxA")
}

func TestCaseMatters(t *testing.T) {
	minWindow.Call(t, "aBxb", "ab").Returns("aBxb")
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(700, 16) {
		s, query := problem.String(rng, size, "abzA"), problem.String(rng, 1+rng.IntN(4), "abzA")
		if windows := shortestWindows(s, query); len(windows) <= 1 {
			minWindow.Call(t, s, query).Returns(strings.Join(windows, ""))
		}
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 256_000, "letters") {
		query := strings.Repeat("a", size/3) + "Z"
		minWindow.Large(t, strings.Repeat("a", size-1)+"Z", query).Returns(query)
		window := strings.Repeat("axy", size/3) + "Z"
		minWindow.Large(t, "x"+window+"x", query).Returns(window)
		minWindow.Large(t, strings.Repeat("a", size), query).Returns("")
	}
}
