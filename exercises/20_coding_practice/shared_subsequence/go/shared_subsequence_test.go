package common_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/shared_subsequence/go"
	"kit/check"
	"kit/problem"
)

var longestCommonSubsequence = problem.Func("longestCommonSubsequence", answer.UnderTest)

func bruteForce(a, b string) (longest int) {
	for i, letter := range a {
		if _, rest, ok := strings.Cut(b, string(letter)); ok {
			longest = max(longest, 1+bruteForce(a[i+1:], rest))
		}
	}
	return longest
}

func TestSubsequenceMaySkipLetters(t *testing.T) {
	longestCommonSubsequence.Call(t, "stone", "longest").Returns(3)
	longestCommonSubsequence.Call(t, "abc", "xyz").Returns(0)
}

func TestMatchesEachLetterOnce(t *testing.T) {
	longestCommonSubsequence.Call(t, "a", "aaa").Returns(1)
	longestCommonSubsequence.Call(t, "aaa", "a").Returns(1)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 9) {
		a, b := problem.String(rng, size, "abcz"), problem.String(rng, 1+rng.IntN(9), "abcz")
		longestCommonSubsequence.Call(t, a, b).Returns(bruteForce(a, b))
	}
}

func TestLongTextsAreFastEnough(t *testing.T) {
	longestCommonSubsequence.Large(t, strings.Repeat("wabcx", 60), strings.Repeat("yabcz", 60)).Returns(180)
	longestCommonSubsequence.Large(t, strings.Repeat("a", 300), strings.Repeat("a", 300)).Returns(300)
	longestCommonSubsequence.Large(t, strings.Repeat("a", 300), strings.Repeat("b", 300)).Returns(0)
}
