package anagrams

func findAnagrams(s string, p string) []int {
	var wanted, window [26]int
	for _, letter := range p {
		wanted[letter-'a']++
	}

	var starts []int
	for end := range len(s) {
		// One letter enters the window, and one leaves once the window is full.
		window[s[end]-'a']++
		if end >= len(p) {
			window[s[end-len(p)]-'a']--
		}

		// Unlike slices and maps, arrays can be compared with ==.
		if window == wanted {
			starts = append(starts, end-len(p)+1)
		}
	}
	return starts
}
