package replacement

import "slices"

func characterReplacement(s string, k int) int {
	var counts [26]int // How often each letter occurs in the window.
	longest, start := 0, 0
	for end := range len(s) {
		counts[s[end]-'A']++

		// The cheapest run keeps the most frequent letter, and replaces all the others.
		for end-start+1-slices.Max(counts[:]) > k {
			counts[s[start]-'A']--
			start++
		}
		longest = max(longest, end-start+1)
	}
	return longest
}
