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
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 256_000, "characters") {
		isPalindrome.Large(t, strings.Repeat("Ab1c", size/8)+strings.Repeat("C1Ba", size/8)).Returns(true)
		side := strings.Repeat("a", size/3)
		isPalindrome.Large(t, side+"b,c"+side).Returns(false)
		isPalindrome.Large(t, strings.Repeat("a, ", size/3)).Returns(true)
	}
}
