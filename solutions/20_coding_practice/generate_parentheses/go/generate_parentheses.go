package parentheses

func generateParenthesis(n int) []string {
	var found []string
	text := make([]byte, 2*n)

	// search completes a valid prefix of text that has this many parentheses of each kind.
	var search func(opened, closed int)
	search = func(opened, closed int) {
		next := opened + closed
		if next == len(text) {
			found = append(found, string(text)) // The conversion copies the bytes.
			return
		}

		if opened < n {
			text[next] = '('
			search(opened+1, closed)
		}
		// A closing parenthesis needs an opening one that is still unmatched.
		if closed < opened {
			text[next] = ')'
			search(opened, closed+1)
		}
	}

	search(0, 0)
	return found
}
