package anagram

func isAnagram(s string, t string) bool {
	return countLetters(s) == countLetters(t)
}

func countLetters(s string) (counts [26]int) {
	for _, letter := range s {
		counts[letter-'a']++
	}
	return counts
}
