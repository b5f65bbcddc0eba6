package palindrome

func longestPalindrome(s string) string {
	longest := ""
	for center := range len(s) {
		// A palindrome of odd length is centered on a character, and one of even length on a gap.
		odd := expand(s, center, center)
		even := expand(s, center, center+1)

		if len(odd) > len(longest) {
			longest = odd
		}
		if len(even) > len(longest) {
			longest = even
		}
	}
	return longest
}

// expand returns the longest palindrome around a center. Slicing a string doesn't copy it.
func expand(s string, left, right int) string {
	for left >= 0 && right < len(s) && s[left] == s[right] {
		left--
		right++
	}
	// Both indexes are now one step outside the palindrome.
	return s[left+1 : right]
}
