package pairs

import "slices"

func palindromePairs(words []string) [][]int {
	indexOfReversed := make(map[string]int, len(words))
	for i, word := range words {
		letters := []byte(word)
		slices.Reverse(letters)
		indexOfReversed[string(letters)] = i
	}

	// Each pair is found from its longer word. The partner mirrors one part of that word, and the other
	// part ends up in the middle, so it must be a palindrome itself.
	var pairs [][]int
	for i, word := range words {
		for cut := 0; cut <= len(word); cut++ {
			left, right := word[:cut], word[cut:]
			if j, ok := indexOfReversed[left]; ok && j != i && isPalindrome(right) {
				pairs = append(pairs, []int{i, j})
			}
			// With an empty left part, both words are equally long, and the partner finds the same pair.
			if j, ok := indexOfReversed[right]; ok && left != "" && isPalindrome(left) {
				pairs = append(pairs, []int{j, i})
			}
		}
	}
	return pairs
}

func isPalindrome(text string) bool {
	for i := range len(text) / 2 {
		if text[i] != text[len(text)-1-i] {
			return false
		}
	}
	return true
}
