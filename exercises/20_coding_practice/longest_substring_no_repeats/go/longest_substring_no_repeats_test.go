package substring_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/longest_substring_no_repeats/go"
	"kit/check"
	"kit/problem"
)

var lengthOfLongestSubstring = problem.Func("lengthOfLongestSubstring", answer.UnderTest)

// printable has the 95 printable ASCII characters.
var printable = string(problem.Slice(95, func(i int) byte { return ' ' + byte(i) }))

func TestFindsTheLongestSubstring(t *testing.T) {
	lengthOfLongestSubstring.Call(t, "abcbde").Returns(4)
	lengthOfLongestSubstring.Call(t, "zzz").Returns(1)
}

func TestEmptyStringHasLengthZero(t *testing.T) {
	lengthOfLongestSubstring.Call(t, "").Returns(0)
}

func TestAnyCharacterCounts(t *testing.T) {
	lengthOfLongestSubstring.Call(t, " ").Returns(1)
	lengthOfLongestSubstring.Call(t, "aA 1!a").Returns(5)
	lengthOfLongestSubstring.Call(t, printable).Returns(95)
	for _, char := range printable {
		lengthOfLongestSubstring.Call(t, strings.Repeat(string(char), 2)).Returns(1)
	}
}

func TestIgnoresRepeatsBeforeTheWindow(t *testing.T) {
	lengthOfLongestSubstring.Call(t, "abba").Returns(2)
	lengthOfLongestSubstring.Call(t, "abbcda").Returns(4)
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		s := problem.String(rng, size, "abcdeA")
		longest := 0
		for start, end := range problem.Spans(size) {
			if len(slices.Compact(problem.Sorted([]byte(s[start:end])))) == end-start {
				longest = end - start
			}
		}
		lengthOfLongestSubstring.Call(t, s).Returns(longest)
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "characters") {
		lengthOfLongestSubstring.Large(t, strings.Repeat("ab", size/2)+printable).Returns(95)
		lengthOfLongestSubstring.Large(t, printable+strings.Repeat("a", size)).Returns(95)
	}
}

// A window has at most 95 characters, so starting over is slow without growing faster than O(n).
func TestDoesNotStartOver(t *testing.T) {
	lengthOfLongestSubstring.Large(t, strings.Repeat(printable, 10_500)).Returns(95)
}
