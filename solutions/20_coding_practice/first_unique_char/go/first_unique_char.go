package unique

func firstUniqChar(s string) int {
	var counts [26]int
	for _, letter := range s {
		counts[letter-'a']++
	}
	for i, letter := range s {
		if counts[letter-'a'] == 1 {
			return i
		}
	}
	return -1
}
