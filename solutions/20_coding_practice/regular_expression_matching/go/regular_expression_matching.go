package matching

import "strings"

func isMatch(s string, p string) bool {
	// matched[i] is whether the tokens so far match the first i letters of the text.
	matched := make([]bool, len(s)+1)
	matched[0] = true

	for p != "" {
		// A token is a letter or a dot, together with the star after it.
		symbol := p[0]
		var starred bool
		p, starred = strings.CutPrefix(p[1:], "*")

		next := make([]bool, len(s)+1)
		next[0] = starred && matched[0]
		for i := range len(s) {
			accepts := symbol == '.' || symbol == s[i]
			if starred {
				// Either the token matches nothing, or it matches one more letter.
				next[i+1] = matched[i+1] || (accepts && next[i])
			} else {
				next[i+1] = accepts && matched[i]
			}
		}
		matched = next
	}
	return matched[len(s)]
}
