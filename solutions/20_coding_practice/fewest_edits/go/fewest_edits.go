package edits

func minDistance(word1 string, word2 string) int {
	// previous[j] is the distance from word1[:i] to word2[:j].
	previous, current := make([]int, len(word2)+1), make([]int, len(word2)+1)
	for j := range previous {
		previous[j] = j
	}
	for i := range len(word1) {
		current[0] = i + 1
		for j := range len(word2) {
			aligned := previous[j]
			if word1[i] != word2[j] {
				aligned++
			}
			current[j+1] = min(aligned, previous[j+1]+1, current[j]+1)
		}
		previous, current = current, previous
	}
	return previous[len(word2)]
}
