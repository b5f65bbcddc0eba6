package common

func longestCommonSubsequence(text1 string, text2 string) int {
	// previous[j] is the result for text1[:i] and text2[:j].
	previous, current := make([]int, len(text2)+1), make([]int, len(text2)+1)
	for i := range len(text1) {
		for j := range len(text2) {
			if text1[i] == text2[j] {
				current[j+1] = previous[j] + 1
			} else {
				current[j+1] = max(previous[j+1], current[j])
			}
		}
		previous, current = current, previous
	}
	return previous[len(text2)]
}
