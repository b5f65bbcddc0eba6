package problem

import (
	"iter"
	"slices"
)

// AllSlices returns every slice of 1 to maxLength choices, with repetition. Shorter slices come first,
// and those of one length are in the lexicographic order of the choices.
func AllSlices[T any](maxLength int, choices ...T) [][]T {
	all := [][]T{nil}
	for i := 0; i < len(all) && len(all[i]) < maxLength; i++ {
		for _, choice := range choices {
			all = append(all, slices.Concat(all[i], []T{choice}))
		}
	}
	return all[1:]
}

// AllStrings is like [AllSlices], for the characters of alphabet.
func AllStrings(maxLength int, alphabet string) []string {
	all := AllSlices(maxLength, []rune(alphabet)...)
	return Slice(len(all), func(i int) string { return string(all[i]) })
}

// Spans yields the start and the exclusive end of every nonempty subslice of n elements, shortest first.
func Spans(n int) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		for length := 1; length <= n; length++ {
			for start := range n - length + 1 {
				if !yield(start, start+length) {
					return
				}
			}
		}
	}
}
