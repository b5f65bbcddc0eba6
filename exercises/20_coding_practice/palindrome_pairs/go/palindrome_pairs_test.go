package pairs_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/palindrome_pairs/go"
	"kit/check"
	"kit/problem"
)

var palindromePairs = problem.Func("palindromePairs", answer.UnderTest)

func reversed(word string) string { return string(problem.Reversed([]byte(word))) }

func bruteForce(words []string) (pairs [][]int) {
	for i, a := range words {
		for j, b := range words {
			if i != j && a+b == reversed(a+b) {
				pairs = append(pairs, []int{i, j})
			}
		}
	}
	return pairs
}

func TestFindsEachPairOnce(t *testing.T) {
	words := []string{"top", "pot", "race", "car", "spot"}
	palindromePairs.Call(t, words).ReturnsInAnyOrder([][]int{{0, 1}, {1, 0}, {0, 4}, {2, 3}})
}

func TestWordIsNotPairedWithItself(t *testing.T) {
	palindromePairs.Call(t, []string{"noon"}).Returns([][]int{})
	palindromePairs.Call(t, []string{""}).Returns([][]int{})
}

func TestEmptyWordPairsWithPalindromes(t *testing.T) {
	palindromePairs.Call(t, []string{"eye", "", "ab"}).ReturnsInAnyOrder([][]int{{0, 1}, {1, 0}})
}

func TestMatchesBruteForceOnRandomWords(t *testing.T) {
	for rng, size := range check.Cases(400, 14) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, rng.IntN(7), "aaabbz") })
		words = problem.Shuffled(rng, slices.Compact(problem.Sorted(words)))
		palindromePairs.Call(t, words).ReturnsInAnyOrder(bruteForce(words))
	}
}

func TestHandlesTheLongestWords(t *testing.T) {
	run := strings.Repeat("a", 299)
	words := []string{run + "b", "b", "b" + run, run + "a", "", run[:150] + "b" + run[:149]}
	palindromePairs.Call(t, words).ReturnsInAnyOrder(bruteForce(words))
}

func TestManyWordsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 250, 32_000, "words") {
		// All words have the same ends, so grouping them by those doesn't help. Only the last two are partners.
		stems := problem.Shuffled(rng, problem.FirstWords(size-1, 5, "abcdefgh"))
		words := problem.Slice(size-1, func(i int) string { return "z" + stems[i] + "yz" })
		words = append(words, reversed(words[size-2]))
		palindromePairs.Large(t, words).ReturnsInAnyOrder([][]int{{size - 2, size - 1}, {size - 1, size - 2}})
	}
}
