package digits_test

import (
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/remove_k_digits/go"
	"kit/check"
	"kit/problem"
)

var removeKdigits = problem.Func("removeKdigits", answer.UnderTest)

func TestRemovesDigitsBeforeSmallerOnes(t *testing.T) {
	removeKdigits.Call(t, "52719", 2).Returns("219")
}

func TestRemovesFromTheEndIfDigitsNeverFall(t *testing.T) {
	removeKdigits.Call(t, "11234", 2).Returns("112")
}

func TestDropsLeadingZeros(t *testing.T) {
	removeKdigits.Call(t, "300400", 1).Returns("400")
}

func TestReturnsZeroIfNothingIsLeft(t *testing.T) {
	removeKdigits.Call(t, "100", 1).Returns("0")
	removeKdigits.Call(t, "98", 2).Returns("0")
	removeKdigits.Call(t, "0", 1).Returns("0")
}

func TestResultMayBeTooLargeForAnInt(t *testing.T) {
	rest := strings.Repeat("1234567890", 3)
	removeKdigits.Call(t, "90"+rest, 1).Returns(rest)
}

func TestMatchesBruteForceOnRandomNumbers(t *testing.T) {
	for rng, size := range check.Cases(400, 9) {
		num := problem.String(rng, 1, "1259") + problem.String(rng, size-1, "01259")
		k := 1 + rng.IntN(size)
		removeKdigits.Call(t, num, k).Returns(strconv.Itoa(bruteForce(0, num, k)))
	}
}

func TestLongNumbersAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 512_000, "digits") {
		run := func(digit string, tenths int) string { return strings.Repeat(digit, size/10*tenths) }
		half := size / 10 * 5

		removeKdigits.Large(t, run("1", 3)+run("5", 3)+run("3", 4), half).Returns(run("1", 3) + run("3", 2))
		removeKdigits.Large(t, run("9", 5)+run("2", 5), half).Returns(run("2", 5))
		removeKdigits.Large(t, "1"+run("0", 5)+run("7", 5), 1).Returns(run("7", 5))
	}
}

// bruteForce returns the smallest number that consists of prefix and all but k digits of rest.
func bruteForce(prefix int, rest string, k int) int {
	if k == len(rest) {
		return prefix
	}
	smallest := bruteForce(prefix*10+int(rest[0]-'0'), rest[1:], k)
	if k > 0 {
		smallest = min(smallest, bruteForce(prefix, rest[1:], k-1))
	}
	return smallest
}
