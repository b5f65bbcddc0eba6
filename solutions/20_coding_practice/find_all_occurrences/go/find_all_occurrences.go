package occurrences

// findAll uses the Knuth-Morris-Pratt (KMP) algorithm, which never moves backward in the text.
func findAll(text []byte, pattern []byte) []int {
	// fallback[k] is the length of the longest proper prefix of pattern[:k] that is also its suffix.
	fallback := make([]int, len(pattern)+1)

	// advance returns how much of the pattern matches after one more byte. Each fallback undoes at
	// least one earlier step forward, so a call takes amortized O(1) time.
	advance := func(matched int, next byte) int {
		for matched > 0 && pattern[matched] != next {
			matched = fallback[matched]
		}
		if pattern[matched] == next {
			matched++
		}
		return matched
	}

	// Build the table by matching the pattern against itself.
	for k := 1; k < len(pattern); k++ {
		fallback[k+1] = advance(fallback[k], pattern[k])
	}

	var starts []int
	matched := 0
	for i, next := range text {
		matched = advance(matched, next)
		if matched == len(pattern) {
			starts = append(starts, i+1-matched)
			matched = fallback[matched] // The next occurrence may overlap this one.
		}
	}
	return starts
}
