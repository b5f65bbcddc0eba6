package ladder

func ladderLength(beginWord string, endWord string, wordList []string) int {
	unvisited := make(map[string]bool, len(wordList))
	for _, word := range wordList {
		unvisited[word] = true
	}
	level := []string{beginWord}
	for length := 1; len(level) > 0; length++ {
		var next []string
		for _, word := range level {
			if word == endWord {
				return length
			}
			letters := []byte(word)
			for i := range letters {
				for letter := byte('a'); letter <= 'z'; letter++ {
					letters[i] = letter
					if unvisited[string(letters)] {
						delete(unvisited, string(letters))
						next = append(next, string(letters))
					}
				}
				letters[i] = word[i]
			}
		}
		level = next
	}
	return 0
}
