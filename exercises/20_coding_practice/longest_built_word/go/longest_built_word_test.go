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
	words := []string{"b", "a"}
	for i := 0; len(words[i]) <= 15; i++ {
		if word := words[i]; len(word) < 15 {
			words = append(words, word+"b", word+"a")
		} else {
			words = append(words, word+"zz")
		}
	}
	longestWord.Large(t, words).Returns(strings.Repeat("a", 15))
}
