package problem

import (
	"cmp"
	"slices"
)

// Subsets returns each distinct subset of the values, which may repeat. Each subset is sorted.
func Subsets[T cmp.Ordered](values []T) [][]T {
	if len(values) == 0 {
		return [][]T{{}}
	}

	values = Sorted(values)
	copies := 1
	for copies < len(values) && values[copies] == values[0] {
		copies++
	}

	var subsets [][]T
	for _, rest := range Subsets(values[copies:]) {
		for count := range copies + 1 {
			subsets = append(subsets, slices.Concat(values[:count], rest))
		}
	}
	return subsets
}

// Permutations returns each distinct permutation of the values, which may repeat, in lexicographic order.
func Permutations[T cmp.Ordered](values []T) [][]T {
	if len(values) == 0 {
		return [][]T{{}}
	}

	values = Sorted(values)
	var permutations [][]T
	for i, first := range values {
		if i > 0 && first == values[i-1] {
			continue
		}
		for _, rest := range Permutations(slices.Concat(values[:i], values[i+1:])) {
			permutations = append(permutations, append([]T{first}, rest...))
		}
	}
	return permutations
}

// FirstWords returns the first n words of the given length, in the order of an ASCII alphabet. It
// returns fewer if there aren't that many.
func FirstWords(n, length int, alphabet string) []string {
	if length == 0 {
		return []string{""}[:min(n, 1)]
	}

	var words []string
	for _, prefix := range FirstWords(n/len(alphabet)+1, length-1, alphabet) {
		for _, letter := range alphabet {
			words = append(words, prefix+string(letter))
		}
	}
	return words[:min(n, len(words))]
}
