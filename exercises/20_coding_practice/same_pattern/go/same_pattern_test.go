package isomorphic_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/same_pattern/go"
	"kit/check"
	"kit/problem"
)

var isIsomorphic = problem.Func("isIsomorphic", answer.UnderTest)

func TestAcceptsAConsistentMapping(t *testing.T) {
	isIsomorphic.Call(t, "noon", "deed").Returns(true)
	isIsomorphic.Call(t, "ab", "ba").Returns(true)
	isIsomorphic.Call(t, "aA 1~", "A.a1 ").Returns(true)
}

func TestACharacterMapsToOnlyOne(t *testing.T) {
	isIsomorphic.Call(t, "cc", "ab").Returns(false)
	isIsomorphic.Call(t, "abab", "cddc").Returns(false)
}

func TestTwoCharactersCannotShareOne(t *testing.T) {
	isIsomorphic.Call(t, "ab", "cc").Returns(false)
}

func TestMoreThanTenDifferentCharacters(t *testing.T) {
	// As digits without a separator, the indexes 1 and 11 look the same as 11 and 1.
	isIsomorphic.Call(t, "abcdefghijklbl", "abcdefghijkllb").Returns(false)
	isIsomorphic.Call(t, "abcdefghijklak", "abcdefghijklka").Returns(false)
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 7) {
		a, b, same := problem.String(rng, size, "abA"), problem.String(rng, size, "abA"), true
		for j := range size {
			for i := range j {
				same = same && (a[i] == a[j]) == (b[i] == b[j])
			}
		}
		isIsomorphic.Call(t, a, b).Returns(same)
	}
}

func TestAnyASCIICharacter(t *testing.T) {
	isIsomorphic.Call(t, "\x00a", "bb").Returns(false)
	isIsomorphic.Call(t, "aa", "\x00b").Returns(false)
	all := problem.Slice(256, func(i int) byte { return byte(i % 128) })
	isIsomorphic.Call(t, string(all), string(problem.Reversed(all))).Returns(true)
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 512_000, "characters") {
		s := problem.Slice(size, func(i int) byte { return 'a' + byte(9*i/size) })
		isIsomorphic.Large(t, string(s), strings.ToUpper(string(s))).Returns(true)
		isIsomorphic.Large(t, string(s[1:])+"b", string(s[1:])+"c").Returns(false)
	}
}
