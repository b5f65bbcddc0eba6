package window

func minWindow(s string, t string) string {
	// A negative count is a surplus in the window.
	var needed [128]int
	for _, letter := range t {
		needed[letter]++
	}
	shortest, missing, left := "", len(t), 0
	for right, letter := range s {
		if needed[letter] > 0 {
			missing--
		}
		needed[letter]--
		for ; missing == 0; left++ {
			if window := s[left : right+1]; shortest == "" || len(window) < len(shortest) {
				shortest = window
			}
			needed[s[left]]++
			if needed[s[left]] > 0 {
				missing++
			}
		}
	}
	return shortest
}
