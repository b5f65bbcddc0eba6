package problem

import (
	"testing"

	"kit/check"
)

func TestSubsetsAreDistinct(t *testing.T) {
	check.Equal(t, "Subsets([])", Subsets([]int{}), [][]int{{}})
	check.Equal(t, "Subsets([7, 4, 7])", Subsets([]int{7, 4, 7}), [][]int{{}, {4}, {7}, {4, 7}, {7, 7}, {4, 7, 7}})
	check.Equal(t, "the number of subsets of 10 values", len(Subsets(Range(0, 10))), 1_024)
}

func TestPermutationsAreDistinctAndSorted(t *testing.T) {
	check.Equal(t, "Permutations([])", Permutations([]int{}), [][]int{{}})
	check.Equal(t, "Permutations([8, 3, 8])", Permutations([]int{8, 3, 8}), [][]int{{3, 8, 8}, {8, 3, 8}, {8, 8, 3}})
	check.Equal(t, "the number of permutations of 6 values", len(Permutations(Range(0, 6))), 720)
}

func TestFirstWordsFollowTheAlphabet(t *testing.T) {
	check.Equal(t, `FirstWords(5, 3, "ba")`, FirstWords(5, 3, "ba"), []string{"bbb", "bba", "bab", "baa", "abb"})
	check.Equal(t, `FirstWords(9, 2, "ab")`, FirstWords(9, 2, "ab"), []string{"aa", "ab", "ba", "bb"})
	check.Equal(t, `FirstWords(0, 2, "ab")`, FirstWords(0, 2, "ab"), nil)
}
