package palindrome_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/longest_palindromic_substring/go"
	"kit/check"
	"kit/problem"
)

var longestPalindrome = problem.Func("longestPalindrome", answer.UnderTest)

func TestFindsAPalindromeOfOddLength(t *testing.T) {
	longestPalindrome.Call(t, "a").Returns("a")
	longestPalindrome.Call(t, "xlevel").Returns("level")
}

func TestFindsAPalindromeOfEvenLength(t *testing.T) {
	longestPalindrome.Call(t, "xredders").Returns("redder")
}

func TestCaseMatters(t *testing.T) {
	longestPalindrome.Call(t, "A11a").Returns("11")
}

func TestReversedCopyElsewhereIsNotAPalindrome(t *testing.T) {
	longestPalindrome.Call(t, "abcxxycba").Returns("xx")
}

func TestMatchesBruteForceOnShortAndRandomStrings(t *testing.T) {
	inputs := problem.AllStrings(7, "ab")
	for rng, size := range check.Cases(300, 20) {
		inputs = append(inputs, problem.String(rng, size, "aaZZ0"))
	}

	for _, s := range inputs {
		longest := longestPalindromes(s)
		longestPalindrome.Call(t, s).Satisfies("one of "+check.Show(longest), func(actual string) bool {
			return slices.Contains(longest, actual)
		})
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.QuadraticWithOverhead, 60, 6_000, "characters") {
		run := strings.Repeat("a", size/2)
		longestPalindrome.Large(t, run[2:]+"bc"+run).Returns(run)

		whole := strings.Repeat("ab", size/4) + strings.Repeat("ba", size/4)
		longestPalindrome.Large(t, whole).Returns(whole)
	}
}

func longestPalindromes(s string) (longest []string) {
	for start, end := range problem.Spans(len(s)) {
		part := s[start:end]
		if part != string(problem.Reversed([]byte(part))) {
			continue
		}
		if len(longest) > 0 && len(part) > len(longest[0]) {
			longest = nil
		}
		longest = append(longest, part)
	}
	return slices.Compact(problem.Sorted(longest))
}
