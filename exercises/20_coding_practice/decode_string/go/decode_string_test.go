package decode_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/decode_string/go"
	"kit/check"
	"kit/problem"
)

var decodeString = problem.Func("decodeString", answer.UnderTest)

func TestRepeatsGroups(t *testing.T) {
	decodeString.Call(t, "abc").Returns("abc")
	decodeString.Call(t, "x3[ab]y2[c]z").Returns("xabababyccz")
}

func TestCountMayHaveSeveralDigits(t *testing.T) {
	for _, count := range []int{12, 49, 105, 300} {
		decodeString.Call(t, strconv.Itoa(count)+"[a]").Returns(strings.Repeat("a", count))
	}
}

func TestGroupsMayBeNested(t *testing.T) {
	decodeString.Call(t, "2[ab3[c]]d").Returns("abcccabcccd")
	deep := strings.Repeat("1[a", 100) + strings.Repeat("]", 100)
	decodeString.Call(t, deep).Returns(strings.Repeat("a", 100))
}

func TestDecodesRandomEncodings(t *testing.T) {
	for rng, depth := range check.Cases(300, 4) {
		encoded, decoded := randomEncoding(rng, min(depth, 3))
		decodeString.Call(t, encoded).Returns(decoded)
	}
}

func TestResultMayBeLong(t *testing.T) {
	decodeString.Large(t, "2[300[300[ab]]]").Returns(strings.Repeat("ab", 180_000))
	decodeString.Large(t, strings.Repeat("2[ab]", 2_000)).Returns(strings.Repeat("abab", 2_000))
}

func TestDeepNestingIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 250, 64_000, "groups") {
		nested := strings.Repeat("1[", size-1) + "3[ab]" + strings.Repeat("]", size-1)
		decodeString.Large(t, nested).Returns("ababab")
	}
}

func randomEncoding(rng *rand.Rand, depth int) (encoded, decoded string) {
	for range 1 + rng.IntN(3) {
		if depth == 0 || rng.IntN(2) == 0 {
			letters := check.Pick(rng, "a", "z", "bc")
			encoded += letters
			decoded += letters
			continue
		}
		count := check.Pick(rng, 1, 2, 3, 10)
		inner, content := randomEncoding(rng, depth-1)
		encoded += fmt.Sprintf("%d[%s]", count, inner)
		decoded += strings.Repeat(content, count)
	}
	return encoded, decoded
}
