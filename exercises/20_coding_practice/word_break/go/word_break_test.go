package wordbreak_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/word_break/go"
	"kit/check"
	"kit/problem"
)

var wordBreak = problem.Func("wordBreak", answer.UnderTest)

func TestWordsMayRepeat(t *testing.T) {
	wordBreak.Call(t, "gogogo", []string{"go"}).Returns(true)
	wordBreak.Call(t, strings.Repeat("internationalization", 2), []string{"internationalization"}).Returns(true)
}

func TestWholeTextMustBeCovered(t *testing.T) {
	wordBreak.Call(t, "carpet", []string{"car", "pets"}).Returns(false)
	wordBreak.Call(t, "carpet", []string{"carp", "pet"}).Returns(false)
}

func TestMatchMayLeadToADeadEnd(t *testing.T) {
	wordBreak.Call(t, "carpetshop", []string{"car", "carpets", "pet", "shop"}).Returns(true)
	wordBreak.Call(t, "carpetshop", []string{"car", "carpet", "shop"}).Returns(true)
}

func TestMatchesARegularExpressionOnRandomTexts(t *testing.T) {
	for rng, size := range check.Cases(500, 12) {
		words := problem.Slice(6, func(int) string { return problem.String(rng, 1+rng.IntN(4), "az") })
		words = problem.Shuffled(rng, slices.Compact(problem.Sorted(words)))
		s := problem.String(rng, size, "az")
		wordBreak.Call(t, s, words).Returns(regexp.MustCompile("^(" + strings.Join(words, "|") + ")*$").MatchString(s))
	}
}

func TestManyMatchesAreFastEnough(t *testing.T) {
	words := append(problem.Slice(20, func(i int) string { return strings.Repeat("a", i+1) }), "bb")
	wordBreak.Large(t, strings.Repeat("a", 150)+"b"+strings.Repeat("a", 149), words).Returns(false)
	wordBreak.Large(t, strings.Repeat("a", 298)+"bb", words).Returns(true)
}
