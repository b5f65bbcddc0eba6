package parentheses

func checkValidString(s string) bool {
	// Depending on the wildcards, any number of parentheses from fewest to most can be open.
	fewest, most := 0, 0
	for _, character := range s {
		switch character {
		case '(':
			fewest++
			most++
		case ')':
			fewest--
			most--
		case '*':
			fewest--
			most++
		}

		// Even with every wildcard as an opening parenthesis, this one has nothing to close.
		if most < 0 {
			return false
		}
		// Drop the choices that have closed too many.
		fewest = max(fewest, 0)
	}
	return fewest == 0
}
