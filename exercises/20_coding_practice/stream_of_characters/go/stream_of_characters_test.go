package stream_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/stream_of_characters/go"
	"kit/check"
	"kit/problem"
)

// A char is a byte that failures show as a letter.
type char byte

func (c char) String() string { return strconv.QuoteRune(rune(c)) }

// play compares a StreamChecker with a model, which looks up the suffix of each word length in a set.
func play(words []string, stream string) func(*problem.Steps) {
	isWord, lengths := map[string]bool{}, map[int]bool{}
	for _, word := range words {
		isWord[word], lengths[len(word)] = true, true
	}
	expected := make([]bool, len(stream))
	for length := range lengths {
		for end := length; end <= len(stream); end++ {
			expected[end-1] = expected[end-1] || isWord[stream[end-length:end]]
		}
	}

	return func(s *problem.Steps) {
		s.Call("Constructor", words)
		checker := answer.Constructor(slices.Clone(words))
		for i, letter := range []byte(stream) {
			s.Call("Query", char(letter)).Equal(checker.Query(letter), expected[i])
		}
	}
}

func TestMatchesAtTheEndOfAWord(t *testing.T) {
	problem.Sequence(t, play([]string{"log"}, "golloglo"))
	problem.Sequence(t, play([]string{"z"}, "zaz"))
}

func TestMatchesMayOverlap(t *testing.T) {
	problem.Sequence(t, play([]string{"err", "rr"}, "eerrro"))
	problem.Sequence(t, play([]string{"aba"}, "aababab"))
}

func TestWordMayBeInsideAnother(t *testing.T) {
	problem.Sequence(t, play([]string{"abcd", "bc"}, "abcdxbcd"))
}

func TestMatchesTheLongestWord(t *testing.T) {
	word := "b" + strings.Repeat("a", 199)
	problem.Sequence(t, play([]string{word, "c"}, word+"a"))
	problem.Sequence(t, play([]string{"c", word}, strings.Repeat(word+"a", 12)))
}

func TestMatchesTheModelOnRandomStreams(t *testing.T) {
	for rng, size := range check.Cases(400, 40) {
		words := problem.Slice(1+rng.IntN(5), func(int) string { return problem.String(rng, 1+rng.IntN(5), "ab") })
		problem.Sequence(t, play(words, problem.String(rng, size, "aaabbbz")))
	}
}

func TestManyWordsAndLongStreamsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.ConstantPerCall, 1_000, 128_000, "queries") {
		words := problem.Slice(size/8, func(int) string { return problem.String(rng, 5, "abcdefgh") })
		stream := problem.String(rng, size, "abcdefghijklmnop")
		problem.LargeSequence(t, "random letters, and one word for every eight queries", play(words, stream))
		problem.LargeSequence(t, "a stream that keeps almost matching", play([]string{"baaa", "aaab"}, strings.Repeat("a", size)))
	}
}
