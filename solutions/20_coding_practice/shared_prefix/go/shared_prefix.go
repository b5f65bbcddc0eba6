package prefix

func longestCommonPrefix(strs []string) string {
	first := strs[0]
	// The words are ASCII. With other text, a prefix of bytes could end inside a character.
	for i := range len(first) {
		for _, word := range strs[1:] {
			if i == len(word) || word[i] != first[i] {
				return first[:i]
			}
		}
	}
	return first
}
