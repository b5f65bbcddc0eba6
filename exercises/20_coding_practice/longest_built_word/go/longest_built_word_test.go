package words_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/longest_built_word/go"
	"kit/check"
	"kit/problem"
)

var longestWord = problem.Func("longestWord", answer.UnderTest)

func TestFindsTheLongestBuildableWord(t *testing.T) {
	longestWord.Call(t, []string{"go", "gold", "g", "gol", "god", "silver"}).Returns("gold")
	words := problem.Slice(30, func(i int) string { return strings.Repeat("z", 30-i) })
	longestWord.Call(t, words).Returns(words[0])
}

func TestEveryPrefixMustBeAWord(t *testing.T) {
	longestWord.Call(t, []string{"a", "abc", "abcd"}).Returns("a")
	longestWord.Call(t, []string{"ab", "abc"}).Returns("")
}

func TestBreaksTiesAlphabetically(t *testing.T) {
	longestWord.Call(t, []string{"b", "ba", "a", "az", "c", "ca"}).Returns("az")
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 20) {
		words, longest := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(4), "ab") }), ""
		for _, word := range problem.Sorted(words) {
			better := len(word) > len(longest)
			for i := range word {
				better = better && slices.Contains(words, word[:i+1])
			}
			if better {
				longest = word
			}
		}
		longestWord.Call(t, words).Returns(longest)
	}
}

func TestLargeSliceIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 750, 96_000, "words") {
		words := []string{"a", "b"}
		for i := range size / 4 {
			words = append(words, words[i]+"a", words[i]+"b")
		}
		expected := strings.Repeat("a", len(words[len(words)-1]))
		unbuildable := problem.Slice(len(words), func(i int) string { return words[i] + "zz" })
		longestWord.Large(t, slices.Concat(problem.Reversed(words), unbuildable)).Returns(expected)
	}
}
