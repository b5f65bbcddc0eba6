package anagrams_test

import (
	"math/bits"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/group_anagrams/go"
	"kit/check"
	"kit/problem"
)

var groupAnagrams = problem.Func("groupAnagrams", answer.UnderTest)

func TestGroupsAnagrams(t *testing.T) {
	groupAnagrams.Call(t, []string{"stop", "cat", "pots"}).ReturnsGroups([][]string{{"stop", "pots"}, {"cat"}})
}

func TestKeepsDuplicatesAndEmptyWords(t *testing.T) {
	groupAnagrams.Call(t, []string{"", "z", "", "z"}).ReturnsGroups([][]string{{"", ""}, {"z", "z"}})
}

func TestLetterCountsMustMatch(t *testing.T) {
	a, b := strings.Repeat("a", 100), strings.Repeat("b", 11)
	for _, words := range [][]string{{"aab", "abb"}, {"ad", "bc"}, {a[:11] + "b", "a" + b}, {a[1:] + "b", a[1:] + "c"}} {
		groupAnagrams.Call(t, words).ReturnsGroups([][]string{words[:1], words[1:]})
	}
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 12) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, rng.IntN(5), "abz") })
		var groups [][]string
		for _, word := range words {
			matches := func(group []string) bool {
				return slices.Equal(problem.Sorted([]byte(group[0])), problem.Sorted([]byte(word)))
			}
			if i := slices.IndexFunc(groups, matches); i >= 0 {
				groups[i] = append(groups[i], word)
			} else {
				groups = append(groups, []string{word})
			}
		}
		groupAnagrams.Call(t, words).ReturnsGroups(groups)
	}
}

func TestManyGroupsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 400, 48_000, "words") {
		// Each word is a different set of six letters.
		var words []string
		for set := uint(0); len(words) < size; set++ {
			if bits.OnesCount(set) == 6 {
				var word []byte
				for rest := set; rest != 0; rest &= rest - 1 {
					word = append(word, 'a'+byte(bits.TrailingZeros(rest)))
				}
				words = append(words, string(word))
			}
		}
		groupAnagrams.Large(t, words).ReturnsGroups(slices.Collect(slices.Chunk(words, 1)))
	}
}
