package words

import "slices"

func longestWord(words []string) string {
	buildable, longest := map[string]bool{"": true}, ""
	// In sorted order, a word comes after all of its prefixes.
	for _, word := range slices.Sorted(slices.Values(words)) {
		if buildable[word[:len(word)-1]] {
			buildable[word] = true
			if len(word) > len(longest) {
				longest = word
			}
		}
	}
	return longest
}
