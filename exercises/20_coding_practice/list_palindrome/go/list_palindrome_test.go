package palindrome_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/list_palindrome/go"
	"kit/problem"
)

var isPalindrome = problem.Func("isPalindrome", answer.UnderTest)

func TestPalindromes(t *testing.T) {
	for _, values := range [][]int{{7}, {1, 2, 1}, {1, 2, 2, 1}} {
		isPalindrome.Call(t, problem.List(values...)).Returns(true)
	}
}

func TestOtherLists(t *testing.T) {
	for _, values := range [][]int{{1, 2}, {1, 2, 3, 1}, {1, 2, 1, 2}} {
		isPalindrome.Call(t, problem.List(values...)).Returns(false)
	}
}

func TestAllShortLists(t *testing.T) {
	for size := 1; size <= 8; size++ {
		for bits := range 1 << size {
			values := problem.Slice(size, func(i int) int { return 9 * (bits >> i & 1) })
			isPalindrome.Call(t, problem.List(values...)).Returns(slices.Equal(values, problem.Reversed(values)))
		}
	}
}

func TestLongListsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "nodes") {
		half := append(problem.Ints(rng, size/2-1, 0, 9), 9)
		values := slices.Concat(half, problem.Reversed(half))
		isPalindrome.Large(t, problem.List(values...)).Returns(true)
		values[len(half)] = 0
		isPalindrome.Large(t, problem.List(values...)).Returns(false)
	}
}
