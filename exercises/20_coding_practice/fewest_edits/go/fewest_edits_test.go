package edits_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/fewest_edits/go"
	"kit/check"
	"kit/problem"
)

var minDistance = problem.Func("minDistance", answer.UnderTest)

func bruteForce(a, b string) int {
	if a == "" || b == "" {
		return len(a) + len(b)
	}
	if a[0] == b[0] {
		return bruteForce(a[1:], b[1:])
	}
	return 1 + min(bruteForce(a[1:], b), bruteForce(a, b[1:]), bruteForce(a[1:], b[1:]))
}

func TestInsertsDeletesAndReplaces(t *testing.T) {
	minDistance.Call(t, "cache", "catch").Returns(2)
	minDistance.Call(t, "cat", "cut").Returns(1)
	minDistance.Call(t, "ab", "ba").Returns(2)
}

func TestWordsMayBeEmpty(t *testing.T) {
	minDistance.Call(t, "", "").Returns(0)
	minDistance.Call(t, "abc", "").Returns(3)
	minDistance.Call(t, "", "ab").Returns(2)
}

func TestEitherWordMayHave500Letters(t *testing.T) {
	long := strings.Repeat("a", 500)
	minDistance.Call(t, long, "b").Returns(500)
	minDistance.Call(t, "b", long).Returns(500)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 7) {
		a, b := problem.String(rng, size, "abz"), problem.String(rng, rng.IntN(8), "abz")
		minDistance.Call(t, a, b).Returns(bruteForce(a, b))
	}
}

func TestLongWordsAreFastEnough(t *testing.T) {
	minDistance.Large(t, strings.Repeat("uavbw", 40), strings.Repeat("xaybz", 40)).Returns(120)
	minDistance.Large(t, strings.Repeat("ab", 250), strings.Repeat("ba", 250)).Returns(2)
}
