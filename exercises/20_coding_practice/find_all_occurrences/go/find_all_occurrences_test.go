package occurrences_test

import (
	"bytes"
	"testing"

	answer "exercises/20_coding_practice/find_all_occurrences/go"
	"kit/check"
	"kit/problem"
)

var findAll = problem.Func("findAll", answer.UnderTest)

func TestFindsEveryOccurrence(t *testing.T) {
	findAll.Call(t, []byte("abxab"), []byte("ab")).Returns([]int{0, 3})
	findAll.Call(t, []byte("a"), []byte("a")).Returns([]int{0})
}

func TestNoOccurrenceReturnsAnEmptySlice(t *testing.T) {
	findAll.Call(t, []byte("ab"), []byte("ba")).Returns([]int{})
	findAll.Call(t, []byte("a"), []byte("aa")).Returns([]int{})
}

func TestOccurrencesMayOverlap(t *testing.T) {
	findAll.Call(t, []byte("xababa"), []byte("aba")).Returns([]int{1, 3})
	findAll.Call(t, []byte("aabaaabaaa"), []byte("aabaaa")).Returns([]int{0, 4})
}

func TestAnyByteMayOccur(t *testing.T) {
	findAll.Call(t, []byte("éaé"), []byte("é")).Returns([]int{0, 3})
	findAll.Call(t, []byte{0xfe, 0xff}, []byte{0xff}).Returns([]int{1})
	for value := range 256 {
		b, other := byte(value), byte(value+1)
		findAll.Call(t, []byte{other, b, other, b, other}, []byte{other}).Returns([]int{0, 2, 4})
	}
}

func TestMatchesBruteForceOnRandomTexts(t *testing.T) {
	for rng, size := range check.Cases(600, 9) {
		pattern := []byte(problem.String(rng, size, "aab"))
		var text []byte
		for range 5 {
			text = append(text, pattern[:1+rng.IntN(size)]...)
			text = append(text, check.Pick(rng, "", "", "a", "b")...)
		}
		findAll.Call(t, text, pattern).Returns(bruteForce(text, pattern))
	}
}

func TestEqualHashesAreNotAMatch(t *testing.T) {
	rng := problem.Rand()
	text := problem.Slice(300_000, func(int) byte { return byte(rng.IntN(256)) })
	findAll.Large(t, text, text[299_960:]).Returns([]int{299_960})

	// These Thue-Morse strings have the same polynomial hash modulo 2^64, for any odd base.
	a, b := "a", "b"
	for range 11 {
		a, b = a+b, b+a
	}
	findAll.Call(t, []byte(a), []byte(b)).Returns([]int{})
}

func TestRepetitiveTextIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 512_000, "bytes") {
		text, pattern := bytes.Repeat([]byte("a"), size), bytes.Repeat([]byte("a"), size/2)
		findAll.Large(t, text, pattern).Returns(problem.Range(0, size-len(pattern)+1))

		pattern[size/4] = 'b'
		findAll.Large(t, text, pattern).Returns([]int{})
	}
}

func bruteForce(text, pattern []byte) (starts []int) {
	for i := range text {
		if bytes.HasPrefix(text[i:], pattern) {
			starts = append(starts, i)
		}
	}
	return starts
}
