package decode

func numDecodings(s string) int {
	// These count the decodings of s[:i-1] and s[:i].
	previous, current := 0, 1
	for i := range len(s) {
		next := 0
		if s[i] != '0' {
			next += current
		}
		if i > 0 && (s[i-1] == '1' || s[i-1] == '2' && s[i] <= '6') {
			next += previous
		}
		previous, current = current, next
	}
	return current
}
