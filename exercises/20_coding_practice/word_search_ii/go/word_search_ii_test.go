package wordsearch_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/word_search_ii/go"
	"kit/check"
	"kit/problem"
)

var findWords = problem.Func("findWords", answer.UnderTest)

func TestWordMayBeAPrefixOfAnother(t *testing.T) {
	findWords.Call(t, problem.Grid("tex", "oam"), []string{"tea", "team", "mat", "meet"}).ReturnsInAnyOrder([]string{"tea", "team"})
	findWords.Call(t, problem.Grid("zip"), []string{"zips", "zi"}).Returns([]string{"zi"})
}

func TestReportsEachWordOnce(t *testing.T) {
	findWords.Call(t, problem.Grid("a"), []string{"a", "b"}).Returns([]string{"a"})
	findWords.Call(t, problem.Grid("aba"), []string{"ab"}).Returns([]string{"ab"})
}

func TestDoesNotReuseCellsOrWrapAround(t *testing.T) {
	words := []string{"aba", "abeda", "ac", "ca", "ag", "ga", "ae", "cd"}
	findWords.Call(t, problem.Grid("abc", "def", "ghi"), words).Returns([]string{})
}

func TestWordsMayShareCells(t *testing.T) {
	findWords.Call(t, problem.Grid("ton"), []string{"ton", "not", "on"}).ReturnsInAnyOrder([]string{"ton", "not", "on"})
}

func TestMatchesBruteForceOnRandomBoards(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		columns := 1 + rng.IntN(4)
		board := problem.Slice(1+rng.IntN(4), func(int) []byte { return []byte(problem.String(rng, columns, "aabbz")) })
		words := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(7), "aaabbbz") })
		words = problem.Shuffled(rng, slices.Compact(problem.Sorted(words)))
		found := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !problem.CanTrace(board, word) })
		findWords.Call(t, board, words).ReturnsInAnyOrder(found)
	}
}

func TestFindsLongWordsOnTheLargestBoard(t *testing.T) {
	board := problem.Grid(append(problem.Repeat(10, "zzzzzzzzzzzz"), "zabcdefghijk", "zvutsrqponml")...)
	words := []string{"abcdefghijklmnopqrstuv", "abcdefghijklmnopqrstub", "vutsrqponmlkjihgfedcba", "lkz"}
	findWords.Call(t, board, words).ReturnsInAnyOrder([]string{words[0], words[2], words[3]})
}

func TestManySimilarWordsAreFastEnough(t *testing.T) {
	// The words differ only in the middle, so searching from the other end doesn't help. Every pair of
	// adjacent letters in them is on the board, so neither does checking those first.
	const padding = "aaaaaaaa"
	board := problem.Grid(append(problem.Repeat(9, "aaaaaaaaaaaa"), "xxxxxxxxxxxx", "bbccddeexxxx", "daeabeabxxxx")...)
	words := []string{padding}
	for _, middle := range problem.FirstWords(4_096, 6, "bcde") {
		words = append(words, padding+middle+padding)
	}
	findWords.Large(t, board, words).Returns([]string{padding})

	board = problem.Grid(append(problem.Repeat(11, "aaaaaaaa"), "bcdefghi")...)
	words = nil
	var found []string
	for _, end := range problem.FirstWords(4_096, 4, "bcdefghi") {
		words = append(words, padding+end)
		if strings.Contains("bcdefghi ihgfedcb", end) {
			found = append(found, padding+end)
		}
	}
	findWords.Large(t, board, words).ReturnsInAnyOrder(found)
}
