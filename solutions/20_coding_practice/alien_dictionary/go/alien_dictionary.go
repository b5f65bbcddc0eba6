package alien

import (
	"maps"
	"slices"
	"strings"
)

func alienOrder(words []string) string {
	// Every letter is a node, even if it has no edges.
	inDegree := map[byte]int{}
	for _, word := range words {
		for i := range len(word) {
			inDegree[word[i]] = 0
		}
	}

	// The first difference between two adjacent words is an edge from one letter to a later one.
	later := map[byte][]byte{}
	for i := 1; i < len(words); i++ {
		first, second := words[i-1], words[i]
		if strings.HasPrefix(second, first) {
			continue
		}
		if strings.HasPrefix(first, second) {
			return "" // No order puts a word before its own prefix.
		}

		a, b := firstDifference(first, second)
		if !slices.Contains(later[a], b) {
			later[a] = append(later[a], b)
			inDegree[b]++
		}
	}

	// This is Kahn's algorithm, with order as the queue. Sorting the keys makes the result repeatable.
	var order []byte
	for _, letter := range slices.Sorted(maps.Keys(inDegree)) {
		if inDegree[letter] == 0 {
			order = append(order, letter)
		}
	}
	for next := 0; next < len(order); next++ {
		for _, letter := range later[order[next]] {
			inDegree[letter]--
			if inDegree[letter] == 0 {
				order = append(order, letter)
			}
		}
	}

	if len(order) < len(inDegree) {
		return "" // The remaining letters are on a cycle, or after one.
	}
	return string(order)
}

// firstDifference requires that neither word is a prefix of the other.
func firstDifference(first, second string) (byte, byte) {
	i := 0
	for first[i] == second[i] {
		i++
	}
	return first[i], second[i]
}
