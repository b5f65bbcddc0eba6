package matching_test

import (
	"regexp"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/regular_expression_matching/go"
	"kit/check"
	"kit/problem"
)

var isMatch = problem.Func("isMatch", answer.UnderTest)

func TestMustMatchTheEntireText(t *testing.T) {
	isMatch.Call(t, "error", "error").Returns(true)
	isMatch.Call(t, "error", "err").Returns(false)
	isMatch.Call(t, "error", "ror").Returns(false)
}

func TestDotMatchesExactlyOneLetter(t *testing.T) {
	isMatch.Call(t, "error", "e.ror").Returns(true)
	isMatch.Call(t, "error", "error.").Returns(false)
	isMatch.Call(t, "error", "e.or").Returns(false)
}

func TestStarRepeatsOnlyThePreviousElement(t *testing.T) {
	isMatch.Call(t, "error", "er*.r").Returns(true)
	isMatch.Call(t, "error", "er*").Returns(false)
	isMatch.Call(t, "error", ".*").Returns(true)
}

func TestStarCanMatchNothing(t *testing.T) {
	isMatch.Call(t, "error", "x*e.*r").Returns(true)
	isMatch.Call(t, "error", "x*y*e.*rx*y*").Returns(true)
}

func TestStarCanLeaveLettersForTheRest(t *testing.T) {
	isMatch.Call(t, "aaa", "a*aa").Returns(true)
}

func TestMatchesRegexpOnRandomPatterns(t *testing.T) {
	for rng, size := range check.Cases(2_000, 7) {
		s := problem.String(rng, 1+rng.IntN(8), "aaabbz")
		p := strings.Join(problem.Choices(rng, size, "a", "b", ".", "a*", "b*", "z*", ".*"), "")
		isMatch.Call(t, s, p).Returns(regexp.MustCompile("^" + p + "$").MatchString(s))
	}
}

func TestManyStarsAreFastEnough(t *testing.T) {
	text, stars := strings.Repeat("a", 59), strings.Repeat(".*a*", 10)
	isMatch.Call(t, text, stars+"ba*").Returns(false)
	isMatch.Call(t, text, "a*b"+stars).Returns(false)
	isMatch.Call(t, "b"+text, "b"+stars+"ba").Returns(false)
	isMatch.Call(t, text+"b", "b"+stars+"b").Returns(false)
	isMatch.Call(t, text+"b", strings.Repeat("a*a", 19)+"b..").Returns(false)
	isMatch.Call(t, text+"b", strings.Repeat("a*a", 19)+"..b").Returns(true)
}
