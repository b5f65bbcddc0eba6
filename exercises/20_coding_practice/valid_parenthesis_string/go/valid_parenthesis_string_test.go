package parentheses_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/valid_parenthesis_string/go"
	"kit/check"
	"kit/problem"
)

var checkValidString = problem.Func("checkValidString", answer.UnderTest)

func TestChecksStringsWithoutWildcards(t *testing.T) {
	checkValidString.Call(t, "(())()").Returns(true)
	checkValidString.Call(t, "(()").Returns(false)
	checkValidString.Call(t, ")(").Returns(false)
}

func TestAWildcardHasThreeMeanings(t *testing.T) {
	for _, s := range []string{"((*)", "*)*", "*"} {
		checkValidString.Call(t, s).Returns(true)
	}
}

func TestAWildcardMustBeOnTheCorrectSide(t *testing.T) {
	for _, s := range []string{"*(", ")*", "(**("} {
		checkValidString.Call(t, s).Returns(false)
	}
}

func TestMatchesBruteForce(t *testing.T) {
	for _, s := range problem.AllStrings(6, "()*") {
		checkValidString.Call(t, s).Returns(bruteForce(s, 0))
	}
	for rng, size := range check.Cases(600, 12) {
		s := problem.String(rng, size+6, "(())*")
		checkValidString.Call(t, s).Returns(bruteForce(s, 0))
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 200_000, "characters") {
		checkValidString.Large(t, strings.Repeat("*", size-1)+"(").Returns(false)

		run := func(character string) string { return strings.Repeat(character, size/4) }
		checkValidString.Large(t, run("(")+run("**")+run(")")).Returns(true)
		checkValidString.Large(t, run("((")+run("))")).Returns(true)
		checkValidString.Large(t, run("*")+run("(")+run("))")).Returns(true)
		checkValidString.Large(t, run("((")+run("**")[1:]).Returns(false)
	}
}

func bruteForce(s string, open int) bool {
	if s == "" || open < 0 {
		return open == 0
	}
	return s[0] != ')' && bruteForce(s[1:], open+1) ||
		s[0] != '(' && bruteForce(s[1:], open-1) ||
		s[0] == '*' && bruteForce(s[1:], open)
}
