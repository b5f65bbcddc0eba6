package suggestions_test

import (
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/search_suggestions_system/go"
	"kit/check"
	"kit/problem"
)

var suggestedProducts = problem.Func("suggestedProducts", answer.UnderTest)

func TestSuggestsTheFirstThreeMatches(t *testing.T) {
	suggestedProducts.Call(t, []string{"pen", "pan", "pencil", "peg"}, "pet").Returns([][]string{{"pan", "peg", "pen"}, {"peg", "pen", "pencil"}, {}})
}

func TestProductMayEqualThePrefix(t *testing.T) {
	suggestedProducts.Call(t, []string{"go", "g"}, "go").Returns([][]string{{"g", "go"}, {"go"}})
}

func TestNothingMatchesAfterATypo(t *testing.T) {
	suggestedProducts.Call(t, []string{"pen", "zip"}, "pxen").Returns([][]string{{"pen"}, {}, {}, {}})
}

func TestMatchesALinearScanOnRandomCatalogs(t *testing.T) {
	for rng, size := range check.Cases(300, 18) {
		products := problem.Slice(size, func(int) string { return problem.String(rng, 1+rng.IntN(4), "aabz") })
		products = slices.Compact(problem.Sorted(products))
		word := problem.String(rng, 1+rng.IntN(5), "aabz")
		expected := make([][]string, len(word))
		for i := range word {
			for _, product := range products {
				if strings.HasPrefix(product, word[:i+1]) && len(expected[i]) < 3 {
					expected[i] = append(expected[i], product)
				}
			}
		}
		suggestedProducts.Call(t, problem.Shuffled(rng, products), word).Returns(expected)
	}
}

func TestLargeCatalogIsFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 1_000, 128_000, "products") {
		// None of these products starts with the same letter as the search word.
		const letters = "abcdefghijklmnopqrsxyz"
		const n = len(letters)
		products := problem.Slice(size, func(i int) string {
			return string([]byte{letters[i%n], letters[i/n%n], letters[i/n/n%n], letters[i/n/n/n]})
		})
		word := strings.Repeat("t", size/8)
		suggestedProducts.Large(t, products, word).Returns(make([][]string, len(word)))

		// These matches last for many keystrokes, but a search in a trie never has far to go for three.
		matches := problem.Slice(size/640+1, func(i int) string { return strings.Repeat("t", 10*(i+1)) })
		word = matches[len(matches)-1]
		expected := make([][]string, len(word))
		for i := range expected {
			expected[i] = matches[i/10 : min(i/10+3, len(matches))]
		}
		suggestedProducts.Large(t, append(products, matches...), word).Returns(expected)
	}
}
