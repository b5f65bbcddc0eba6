package frequent_test

import (
	"maps"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/top_k_frequent_words/go"
	"kit/check"
	"kit/problem"
)

var topKFrequent = problem.Func("topKFrequent", answer.UnderTest)

// repeats is enough calls to expose a result that depends on the iteration order of a map.
const repeats = 200

func TestTheMostFrequentWordComesFirst(t *testing.T) {
	topKFrequent.Call(t, []string{"a"}, 1).Returns([]string{"a"})
	topKFrequent.Call(t, []string{"jam", "tea", "tea"}, 2).Returns([]string{"tea", "jam"})
}

func TestTiesAreAlphabetical(t *testing.T) {
	for range repeats {
		topKFrequent.Call(t, []string{"b", "ab", "a"}, 3).Returns([]string{"a", "ab", "b"})
	}
	topKFrequent.Call(t, []string{"abcdefghiz", "abcdefghij"}, 2).Returns([]string{"abcdefghij", "abcdefghiz"})
}

func TestTiesDecideWhichWordsMakeTheCut(t *testing.T) {
	for range repeats {
		topKFrequent.Call(t, []string{"tea", "pie", "tea", "jam"}, 2).Returns([]string{"tea", "jam"})
	}
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 60) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(3), "abz") })
		counts := map[string]int{}
		for _, word := range words {
			counts[word]++
		}
		ranked := slices.Sorted(maps.Keys(counts))
		slices.SortStableFunc(ranked, func(a, b string) int { return counts[b] - counts[a] })

		k := 1 + rng.IntN(len(ranked))
		topKFrequent.Call(t, words, k).Returns(ranked[:k])
	}
}

func TestLargeCountsStayExact(t *testing.T) {
	topKFrequent.Large(t, append(problem.Repeat(300, "a", "b"), "b"), 2).Returns([]string{"b", "a"})
	words := slices.Concat(problem.Repeat(1<<16, "c"), problem.Repeat(9, "a"), problem.Repeat(10, "b"))
	topKFrequent.Large(t, words, 3).Returns([]string{"c", "b", "a"})
}

func TestManyDistinctWordsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 32_000, "distinct words") {
		sorted := problem.Slice(size, func(i int) string {
			return string([]byte{'a' + byte(i>>12), 'a' + byte(i>>8&15), 'a' + byte(i>>4&15), 'a' + byte(i&15)})
		})
		repeated := sorted[size-size/4:]
		words := slices.Concat(sorted, repeated)
		top := slices.Concat(repeated, sorted[:size/2])
		topKFrequent.Large(t, problem.Shuffled(rng, words), len(top)).Returns(top)
		topKFrequent.Large(t, problem.Reversed(words), 3).Returns(top[:3])
	}
}
