package substring

func lengthOfLongestSubstring(s string) int {
	// The string is ASCII, so each byte is a character.
	lastSeen := map[byte]int{}
	longest, start := 0, 0
	for end := range len(s) {
		// An occurrence before the window doesn't matter, so start never moves backward.
		if previous, ok := lastSeen[s[end]]; ok && previous >= start {
			start = previous + 1
		}
		lastSeen[s[end]] = end
		longest = max(longest, end-start+1)
	}
	return longest
}
