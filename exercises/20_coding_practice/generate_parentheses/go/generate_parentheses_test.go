package parentheses_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/generate_parentheses/go"
	"kit/problem"
)

var generateParenthesis = problem.Func("generateParenthesis", answer.UnderTest)

func isBalanced(text string) bool {
	depth := 0
	for _, symbol := range text {
		switch {
		case symbol == '(':
			depth++
		case symbol == ')' && depth > 0:
			depth--
		default:
			return false
		}
	}
	return depth == 0
}

func TestOneAndTwoPairs(t *testing.T) {
	generateParenthesis.Call(t, 1).Returns([]string{"()"})
	generateParenthesis.Call(t, 2).ReturnsInAnyOrder([]string{"(())", "()()"})
}

func TestMatchesBruteForceOnSmallSizes(t *testing.T) {
	for n := 3; n <= 8; n++ {
		all := problem.FirstWords(1<<(2*n), 2*n, "()")
		balanced := slices.DeleteFunc(all, func(text string) bool { return !isBalanced(text) })
		generateParenthesis.Call(t, n).ReturnsInAnyOrder(balanced)
	}
}

func TestManyPairsAreFastEnough(t *testing.T) {
	const n, count = 13, 742_900
	generateParenthesis.Large(t, n).Satisfies("742,900 distinct balanced strings of 13 pairs", func(found []string) bool {
		slices.Sort(found)
		isInvalid := func(text string) bool { return len(text) != 2*n || !isBalanced(text) }
		return len(found) == count && !slices.ContainsFunc(found, isInvalid) && len(slices.Compact(found)) == count
	})
}
