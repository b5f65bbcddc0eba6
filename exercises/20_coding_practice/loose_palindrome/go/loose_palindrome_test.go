package palindrome_test

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	answer "exercises/20_coding_practice/loose_palindrome/go"
	"kit/check"
	"kit/problem"
)

var isPalindrome = problem.Func("isPalindrome", answer.UnderTest)

func TestIgnoresCaseAndPunctuation(t *testing.T) {
	isPalindrome.Call(t, "Was it a rat I saw?").Returns(true)
	isPalindrome.Call(t, "Was it a rat?").Returns(false)
	for letter := 'a'; letter <= 'z'; letter++ {
		isPalindrome.Call(t, string([]rune{letter, unicode.ToUpper(letter)})).Returns(true)
	}
}

func TestNothingToCompare(t *testing.T) {
	isPalindrome.Call(t, " ").Returns(true)
	isPalindrome.Call(t, ".,!").Returns(true)
}

func TestOnlyLettersAndDigitsCount(t *testing.T) {
	isPalindrome.Call(t, "1a2").Returns(false)
	isPalindrome.Call(t, "0P").Returns(false)
	for r := ' '; r <= '~'; r++ {
		isPalindrome.Call(t, string(r)+"ab-a").Returns(!unicode.In(r, unicode.Letter, unicode.Digit))
	}
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	clean := strings.NewReplacer("A", "a", " ", "", "_", "", ",", "")
	for rng, size := range check.Cases(400, 9) {
		s := problem.String(rng, size, "aAb1 _,")
		kept := []byte(clean.Replace(s))
		isPalindrome.Call(t, s).Returns(slices.Equal(kept, problem.Reversed(kept)))
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	isPalindrome.Large(t, strings.Repeat("Ab1c", 75_000)+strings.Repeat("C1Ba", 75_000)).Returns(true)
	isPalindrome.Large(t, strings.Repeat("a", 70_000)+"b,c"+strings.Repeat("a", 70_000)).Returns(false)
	isPalindrome.Large(t, strings.Repeat("a, ", 200_000)).Returns(true)
}
