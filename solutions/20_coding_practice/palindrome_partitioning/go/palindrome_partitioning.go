package partitioning

import "slices"

func partition(s string) [][]string {
	var found [][]string
	var chosen []string

	// search splits rest in every valid way. Slicing a string doesn't copy it.
	var search func(rest string)
	search = func(rest string) {
		if rest == "" {
			found = append(found, slices.Clone(chosen))
			return
		}

		for end := 1; end <= len(rest); end++ {
			// Checking here prunes every split that starts with an invalid part.
			if !isPalindrome(rest[:end]) {
				continue
			}
			chosen = append(chosen, rest[:end])
			search(rest[end:])
			chosen = chosen[:len(chosen)-1]
		}
	}

	search(s)
	return found
}

func isPalindrome(text string) bool {
	for i := range len(text) / 2 {
		if text[i] != text[len(text)-1-i] {
			return false
		}
	}
	return true
}
