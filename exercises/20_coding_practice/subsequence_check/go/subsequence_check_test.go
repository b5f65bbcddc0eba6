package subsequence_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/subsequence_check/go"
	"kit/check"
	"kit/problem"
)

var isSubsequence = problem.Func("isSubsequence", answer.UnderTest)

// bruteForce tries every way to delete letters from text.
func bruteForce(s, text string) bool {
	if s == "" || text == "" {
		return s == ""
	}
	return bruteForce(s, text[1:]) || s[0] == text[0] && bruteForce(s[1:], text[1:])
}

func TestLettersMustBeInOrder(t *testing.T) {
	isSubsequence.Call(t, "ace", "abcde").Returns(true)
	isSubsequence.Call(t, "aec", "abcde").Returns(false)
}

func TestEachLetterMatchesOnce(t *testing.T) {
	isSubsequence.Call(t, "aa", "abcde").Returns(false)
}

func TestEmptyStrings(t *testing.T) {
	isSubsequence.Call(t, "", "").Returns(true)
	isSubsequence.Call(t, "", "abc").Returns(true)
	isSubsequence.Call(t, "a", "").Returns(false)
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 9) {
		s, text := problem.String(rng, 1+rng.IntN(4), "abc"), problem.String(rng, size, "abc")
		isSubsequence.Call(t, s, text).Returns(bruteForce(s, text))
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 300_000, "letters") {
		s, text := strings.Repeat("ab", size/3), strings.Repeat("acb", size/3)
		isSubsequence.Large(t, s, text).Returns(true)
		isSubsequence.Large(t, s[4:]+"z", "z"+text[1:]).Returns(false)
	}
}
