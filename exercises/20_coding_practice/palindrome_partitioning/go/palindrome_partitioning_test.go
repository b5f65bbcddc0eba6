package partitioning_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/palindrome_partitioning/go"
	"kit/check"
	"kit/problem"
)

var partition = problem.Func("partition", answer.UnderTest)

// bruteForce tries every last part.
func bruteForce(s string) (found [][]string) {
	if s == "" {
		return [][]string{{}}
	}
	for start := range len(s) {
		if last := s[start:]; last == string(problem.Reversed([]byte(last))) {
			for _, parts := range bruteForce(s[:start]) {
				found = append(found, append(parts, last))
			}
		}
	}
	return found
}

func TestSingleLettersArePalindromes(t *testing.T) {
	partition.Call(t, "a").Returns([][]string{{"a"}})
	partition.Call(t, "abca").Returns([][]string{{"a", "b", "c", "a"}})
}

func TestFindsPalindromesOfEvenAndOddLength(t *testing.T) {
	partition.Call(t, "noon").ReturnsInAnyOrder([][]string{{"n", "o", "o", "n"}, {"n", "oo", "n"}, {"noon"}})
	partition.Call(t, "eye").ReturnsInAnyOrder([][]string{{"e", "y", "e"}, {"eye"}})
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(200, 10) {
		s := problem.String(rng, size, "aabz")
		partition.Call(t, s).ReturnsInAnyOrder(bruteForce(s))
	}
}

func TestListsThousandsOfPartitions(t *testing.T) {
	s := strings.Repeat("a", 12)
	partition.Large(t, s).ReturnsInAnyOrder(bruteForce(s))
}

func TestFewPartitionsAreFastEnough(t *testing.T) {
	for _, s := range []string{
		strings.Repeat("abc", 12) + "noon",
		"abcdefghijklmnopqrsttsrqponmlkjihgfedcba",
		"abcdefghijklmnopqrstzsrqponmlkjihgfedcba",
	} {
		partition.Large(t, s).ReturnsInAnyOrder(bruteForce(s))
	}
}
