package replacement_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/character_replacement/go"
	"kit/check"
	"kit/problem"
)

var characterReplacement = problem.Func("characterReplacement", answer.UnderTest)

func TestReplacesUpToKLetters(t *testing.T) {
	characterReplacement.Call(t, "ABAACA", 1).Returns(4)
	characterReplacement.Call(t, "BAAAC", 2).Returns(5)
}

func TestKMayBeZero(t *testing.T) {
	characterReplacement.Call(t, "AZZZAA", 0).Returns(3)
}

func TestRunIsNeverLongerThanTheString(t *testing.T) {
	characterReplacement.Call(t, "A", 1).Returns(1)
	characterReplacement.Call(t, "AAB", 3).Returns(3)
}

func TestAnyLetterCanFormTheRun(t *testing.T) {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	for i := range alphabet {
		characterReplacement.Call(t, alphabet[:i+1]+alphabet[i:], 1).Returns(3)
	}
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(500, 20) {
		s, k := problem.String(rng, size, "ABZ"), rng.IntN(min(size, 4)+1)
		longest := 0
		for start, end := range problem.Spans(size) {
			for _, letter := range "ABZ" {
				if end-start-strings.Count(s[start:end], string(letter)) <= k {
					longest = end - start
				}
			}
		}
		characterReplacement.Call(t, s, k).Returns(longest)
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "letters") {
		eighth := size / 8
		characterReplacement.Large(t, strings.Repeat("ABCD", 2*eighth), 3*eighth).Returns(4*eighth + 1)

		twoRuns := strings.Repeat("A", 3*eighth) + strings.Repeat("B", 5*eighth)
		characterReplacement.Large(t, twoRuns, 0).Returns(5 * eighth)
	}
}
