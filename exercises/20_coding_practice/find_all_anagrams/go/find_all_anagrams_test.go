package anagrams_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/find_all_anagrams/go"
	"kit/check"
	"kit/problem"
)

var findAnagrams = problem.Func("findAnagrams", answer.UnderTest)

const alphabet = "abcdefghijklmnopqrstuvwxyz"

func TestFindsAnagramsAtBothEnds(t *testing.T) {
	findAnagrams.Call(t, "abaxaab", "aab").ReturnsInAnyOrder([]int{0, 4})
}

func TestMatchesMayOverlap(t *testing.T) {
	findAnagrams.Call(t, "zaza", "az").ReturnsInAnyOrder([]int{0, 1, 2})
}

func TestLetterCountsMustMatch(t *testing.T) {
	findAnagrams.Call(t, "abb", "aab").Returns([]int{})
	findAnagrams.Call(t, "ad", "bc").Returns([]int{})
	findAnagrams.Call(t, "bfg", "cdh").Returns([]int{})
	for i := range alphabet {
		findAnagrams.Call(t, alphabet, alphabet[i:i+1]).Returns([]int{i})
	}
}

func TestWordMayBeLongerThanTheText(t *testing.T) {
	findAnagrams.Call(t, "ab", "abc").Returns([]int{})
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		s, p := problem.String(rng, size, "abc"), problem.String(rng, 1+rng.IntN(5), "abc")
		var starts []int
		for i := range size - len(p) + 1 {
			if slices.Equal(problem.Sorted([]byte(s[i:i+len(p)])), problem.Sorted([]byte(p))) {
				starts = append(starts, i)
			}
		}
		findAnagrams.Call(t, s, p).ReturnsInAnyOrder(starts)
	}
}

func TestLargeCountsMustMatchToo(t *testing.T) {
	for _, count := range []int{1 << 8, 1 << 16} {
		run := strings.Repeat("a", count)
		findAnagrams.Large(t, run, strings.Repeat("b", count)).Returns([]int{})
		findAnagrams.Large(t, "b"+run+"c", run+"b").Returns([]int{0})
	}
}

func TestLongWordsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "letters") {
		s := strings.Repeat(alphabet, size/26)
		p := string(problem.Sorted([]byte(s[:size/39*26])))
		findAnagrams.Large(t, s, p).ReturnsInAnyOrder(problem.Range(0, len(s)-len(p)+1))

		run := strings.Repeat("a", size)
		findAnagrams.Large(t, run+"b", "b"+run[:size/2]).Returns([]int{size - size/2})
	}
}
