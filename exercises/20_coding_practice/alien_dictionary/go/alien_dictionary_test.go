package alien_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/alien_dictionary/go"
	"kit/check"
	"kit/problem"
)

var alienOrder = problem.Func("alienOrder", answer.UnderTest)

const zToA = "zyxwvutsrqponmlkjihgfedcba"

func letters(words ...string) []byte {
	return slices.Compact(problem.Sorted([]byte(strings.Join(words, ""))))
}

func compareBy(order string) func(a, b string) int {
	return func(a, b string) int {
		return slices.CompareFunc([]byte(a), []byte(b), func(x, y byte) int {
			return strings.IndexByte(order, x) - strings.IndexByte(order, y)
		})
	}
}

func hasOrder(t *testing.T, words ...string) {
	t.Helper()
	alienOrder.Call(t, words).Satisfies("a string of all the letters in a valid order", func(order string) bool {
		return slices.Equal(problem.Sorted([]byte(order)), letters(words...)) && slices.IsSortedFunc(words, compareBy(order))
	})
}

func hasNoOrder(t *testing.T, words ...string) {
	t.Helper()
	alienOrder.Call(t, words).Returns("")
}

func TestIncludesEveryLetter(t *testing.T) {
	hasOrder(t, "zyz")
	hasOrder(t, "tb", "ta", "ax")
}

func TestOnlyTheFirstDifferenceCounts(t *testing.T) {
	hasOrder(t, "ab", "ba")
}

func TestConstraintMayRepeat(t *testing.T) {
	hasOrder(t, "xb", "xa", "yb", "ya")
}

func TestPrefixMustComeFirst(t *testing.T) {
	hasOrder(t, "ab", "ab", "abc")
	hasNoOrder(t, "abc", "ab")
}

func TestCycleHasNoOrder(t *testing.T) {
	hasNoOrder(t, "ax", "b", "c", "a")
}

func TestMatchesBruteForceOnRandomWords(t *testing.T) {
	for rng, size := range check.Cases(600, 8) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(3), "abcz") })
		slices.SortFunc(words, compareBy(string(problem.Shuffled(rng, []byte("abcz")))))
		if i, j := rng.IntN(size), rng.IntN(size); rng.IntN(2) == 0 {
			words[i], words[j] = words[j], words[i]
		}

		sortsTheWords := func(order []byte) bool { return slices.IsSortedFunc(words, compareBy(string(order))) }
		if slices.ContainsFunc(problem.Permutations(letters(words...)), sortsTheWords) {
			hasOrder(t, words...)
		} else {
			hasNoOrder(t, words...)
		}
	}
}

func TestHandlesLongWordsAndLongCycles(t *testing.T) {
	prefix := strings.Repeat("a", 99)
	hasOrder(t, prefix+"c", prefix+"b")
	hasNoOrder(t, prefix+"c", prefix+"b", "b", "c")
	hasNoOrder(t, prefix+"a", prefix)
	hasNoOrder(t, strings.Split(zToA+"z", "")...)
}

func TestEdgeBetweenEveryTwoLettersIsFastEnough(t *testing.T) {
	// This graph has 2^24 paths from z to a.
	var words []string
	for _, pair := range problem.FirstWords(26*26, 2, zToA) {
		if pair[0] > pair[1] {
			words = append(words, pair+pair[:1], pair+pair[1:])
		}
	}
	alienOrder.Large(t, words).Times(50).Returns(zToA)
}

func TestManyWordsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 64_000, "words") {
		alienOrder.Large(t, problem.FirstWords(size, 4, zToA)).Returns(zToA)
		alienOrder.Large(t, slices.Concat(problem.Repeat(size/2, "bb"), problem.Repeat(size/2, "ba"))).Returns("ba")
	}
}
