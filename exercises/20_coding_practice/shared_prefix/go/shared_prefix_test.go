package prefix_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/shared_prefix/go"
	"kit/check"
	"kit/problem"
)

var longestCommonPrefix = problem.Func("longestCommonPrefix", answer.UnderTest)

func TestFindsTheCommonPrefix(t *testing.T) {
	longestCommonPrefix.Call(t, []string{"server", "serial", "serve"}).Returns("ser")
	longestCommonPrefix.Call(t, []string{"abc", "ab"}).Returns("ab")
	longestCommonPrefix.Call(t, []string{"abc"}).Returns("abc")
}

func TestStopsAtTheFirstDifference(t *testing.T) {
	longestCommonPrefix.Call(t, []string{"cat", "cut"}).Returns("c")
	longestCommonPrefix.Call(t, []string{"ab", "cab", "ab"}).Returns("")
}

func TestEmptyWords(t *testing.T) {
	for _, words := range [][]string{{""}, {"", "a"}, {"a", "", "a"}} {
		longestCommonPrefix.Call(t, words).Returns("")
	}
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 5) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(5), "aaaab") })
		common := words[0]
		for _, word := range words {
			for !strings.HasPrefix(word, common) {
				common = common[:len(common)-1]
			}
		}
		longestCommonPrefix.Call(t, words).Returns(common)
	}
}

func TestLargestInput(t *testing.T) {
	word := strings.Repeat("a", 200)
	longestCommonPrefix.Large(t, append(problem.Repeat(199, word), word[1:]+"b")).Returns(word[1:])
	longestCommonPrefix.Large(t, problem.Repeat(200, word)).Returns(word)
}
