package justify_test

import (
	"fmt"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/text_justification/go"
	"kit/check"
	"kit/problem"
)

var fullJustify = problem.Func("fullJustify", answer.UnderTest)

func TestTheLastLineIsLeftAligned(t *testing.T) {
	fullJustify.Call(t, []string{"to", "do"}, 8).Returns([]string{"to do   "})
}

func TestWordsCanFillALineExactly(t *testing.T) {
	fullJustify.Call(t, []string{"a"}, 1).Returns([]string{"a"})
	fullJustify.Call(t, []string{"to", "do", "lists"}, 5).Returns([]string{"to do", "lists"})
}

func TestASingleWordIsLeftAligned(t *testing.T) {
	fullJustify.Call(t, []string{"one", "words"}, 6).Returns([]string{"one   ", "words "})
}

func TestTheLeftmostGapsGetTheExtraSpaces(t *testing.T) {
	fullJustify.Call(t, strings.Fields("a b c d next"), 9).Returns([]string{"a  b  c d", "next     "})
	fullJustify.Call(t, strings.Fields("we ship it a little earlier each week or so"), 13).
		Returns([]string{"we  ship it a", "little       ", "earlier  each", "week or so   "})
}

func TestSymbolsArePartOfAWord(t *testing.T) {
	fullJustify.Call(t, []string{"re-run", "on-call", "%d", "$_"}, 10).
		Returns([]string{"re-run    ", "on-call %d", "$_        "})
}

func TestTheLongestWordsAndLines(t *testing.T) {
	words := problem.Slice(300, func(i int) string { return strings.Repeat("x", i*7%20+1) })
	for _, width := range []int{20, 100} {
		fullJustify.Call(t, words, width).Returns(model(words, width))
	}
	fullJustify.Call(t, problem.Repeat(51, "i"), 100).Returns(model(problem.Repeat(51, "i"), 100))
}

func TestMatchesTheModelOnRandomParagraphs(t *testing.T) {
	for rng, size := range check.Cases(500, 40) {
		words := problem.Slice(size, func(int) string {
			return strings.Repeat(problem.String(rng, 1, "abZ!"), 1+rng.IntN(6))
		})
		width := 6 + rng.IntN(check.Pick(rng, 8, 35))
		fullJustify.Call(t, words, width).Returns(model(words, width))
	}
}

func TestManyWordsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 100_000, "words") {
		lines := size / 2
		expected := append(problem.Repeat(lines-1, "we   ship"), "we ship  ")
		fullJustify.Large(t, problem.Repeat(lines, "we", "ship"), 9).Returns(expected)
	}
}

// model deals out the spaces of each line one at a time.
func model(words []string, width int) (lines []string) {
	var row []string
	for _, word := range words {
		if len(row) > 0 && len(strings.Join(row, " ")+" "+word) > width {
			for i := range width - len(strings.Join(row, "")) {
				row[i%max(1, len(row)-1)] += " "
			}
			lines, row = append(lines, strings.Join(row, "")), nil
		}
		row = append(row, word)
	}
	return append(lines, fmt.Sprintf("%-*s", width, strings.Join(row, " ")))
}
