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
	query := strings.Repeat("a", 99_999) + "Z"
	minWindow.Large(t, strings.Repeat("a", 299_999)+"Z", query).Returns(query)
	window := strings.Repeat("axy", 99_999) + "Z"
	minWindow.Large(t, "x"+window+"x", query).Returns(window)
	minWindow.Large(t, strings.Repeat("a", 300_000), query).Returns("")
}
