package unique_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/first_unique_char/go"
	"kit/check"
	"kit/problem"
)

var firstUniqChar = problem.Func("firstUniqChar", answer.UnderTest)

func TestFindsTheFirstUniqueLetter(t *testing.T) {
	firstUniqChar.Call(t, "z").Returns(0)
	firstUniqChar.Call(t, "seasons").Returns(1)
	firstUniqChar.Call(t, "aazb").Returns(2)
}

func TestNoUniqueLetter(t *testing.T) {
	firstUniqChar.Call(t, "abab").Returns(-1)
	firstUniqChar.Call(t, "aaa").Returns(-1)
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(300, 12) {
		s := problem.String(rng, size, "abcdz")
		isUnique := func(letter rune) bool { return strings.Count(s, string(letter)) == 1 }
		firstUniqChar.Call(t, s).Returns(strings.IndexFunc(s, isUnique))
	}
}

func TestCountsCanBeLarge(t *testing.T) {
	firstUniqChar.Large(t, strings.Repeat("a", 1<<16+1)).Returns(-1)
}

func TestLongStringIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 4_000, 512_000, "letters") {
		letters := problem.Slice(size, func(i int) byte { return 'a' + byte(25*i/(size-1)) })
		firstUniqChar.Large(t, string(letters)).Returns(size - 1)
	}
}
