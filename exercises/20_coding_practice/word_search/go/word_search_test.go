package wordsearch_test

import (
	"testing"

	answer "exercises/20_coding_practice/word_search/go"
	"kit/check"
	"kit/problem"
)

var exist = problem.Func("exist", answer.UnderTest)

var example = problem.Grid("sto", "sen", "pxx")

func TestSingleCell(t *testing.T) {
	exist.Call(t, problem.Grid("a"), "a").Returns(true)
	exist.Call(t, problem.Grid("a"), "b").Returns(false)
}

func TestCaseMatters(t *testing.T) {
	exist.Call(t, problem.Grid("a"), "A").Returns(false)
	exist.Call(t, problem.Grid("Zz"), "zZ").Returns(true)
	exist.Call(t, problem.Grid("ab"), "abA").Returns(false)
}

func TestFollowsAdjacentCells(t *testing.T) {
	for _, word := range []string{"stone", "nets"} {
		exist.Call(t, example, word).Returns(true)
	}
	for _, word := range []string{"stop", "tn", "so", "os", "xt", "tx", "np"} {
		exist.Call(t, example, word).Returns(false)
	}
}

func TestUsesEachCellOnce(t *testing.T) {
	exist.Call(t, example, "tot").Returns(false)
	exist.Call(t, problem.Grid("ab", "dc"), "abcda").Returns(false)
	exist.Call(t, problem.Grid("abx", "dcx"), "abcda").Returns(false)
}

func TestCellOfAFailedPathIsFreeAgain(t *testing.T) {
	exist.Call(t, problem.Grid("baaa"), "aaab").Returns(true)
	exist.Call(t, problem.Grid("xbx", "caa", "xaa"), "baaaac").Returns(false)
	exist.Call(t, problem.Grid("abce", "sfes", "adee"), "abceseeefs").Returns(true)
}

func TestMatchesBruteForceOnRandomBoards(t *testing.T) {
	for rng, size := range check.Cases(1_500, 10) {
		columns := 1 + rng.IntN(4)
		board := problem.Slice(1+rng.IntN(4), func(int) []byte { return []byte(problem.String(rng, columns, "aab")) })
		word := problem.String(rng, size, "aab")
		exist.Call(t, board, word).Returns(problem.CanTrace(board, word))
	}
}

func TestLongWordIsFastEnough(t *testing.T) {
	board := problem.Grid("abcdef", "ghijkl", "mnopqr", "stuvwx", "yzABCD", "EFGHIJ")
	exist.Large(t, board, "JIHGFEyzABCDxwvutsmnopqrlkjihgabcdef").Returns(true)
	exist.Large(t, board, "JIHGFEyzABCDxwvutsmnopqrlkjihgabcdfe").Returns(false)
	exist.Large(t, board, "JIHGFEyzABCDxwvutsmnopqrlkjihgabcdek").Returns(false)
}
