package decode_test

import (
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/decode_ways/go"
	"kit/check"
	"kit/problem"
)

var numDecodings = problem.Func("numDecodings", answer.UnderTest)

func bruteForce(s string) (ways int) {
	if s == "" {
		return 1
	}
	for letter := 1; letter <= 26; letter++ {
		if rest, ok := strings.CutPrefix(s, strconv.Itoa(letter)); ok {
			ways += bruteForce(rest)
		}
	}
	return ways
}

func TestNumbersGoUpTo26(t *testing.T) {
	numDecodings.Call(t, "226").Returns(3)
	numDecodings.Call(t, "27").Returns(1)
	numDecodings.Call(t, "19").Returns(2)
}

func TestZeroOnlyEnds10Or20(t *testing.T) {
	numDecodings.Call(t, "10").Returns(1)
	for _, s := range []string{"0", "06", "30", "100"} {
		numDecodings.Call(t, s).Returns(0)
	}
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(600, 10) {
		s := problem.String(rng, size, "0111122223679")
		numDecodings.Call(t, s).Returns(bruteForce(s))
	}
}

func TestLongMessageIsFastEnough(t *testing.T) {
	numDecodings.Large(t, strings.Repeat("1", 44)+strings.Repeat("7", 56)).Returns(1_836_311_903)
	numDecodings.Large(t, strings.Repeat("1", 98)+"00").Returns(0)
}
