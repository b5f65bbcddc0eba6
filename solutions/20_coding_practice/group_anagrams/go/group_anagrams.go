package anagrams

import (
	"maps"
	"slices"
)

func groupAnagrams(strs []string) [][]string {
	// A word has at most 100 letters, so each count fits in a byte.
	groups := map[[26]byte][]string{}
	for _, word := range strs {
		var counts [26]byte
		for _, letter := range word {
			counts[letter-'a']++
		}
		groups[counts] = append(groups[counts], word)
	}
	return slices.Collect(maps.Values(groups))
}
