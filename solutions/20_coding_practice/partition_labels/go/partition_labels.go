package labels

func partitionLabels(s string) []int {
	var lastIndex [26]int
	for i, letter := range s {
		lastIndex[letter-'a'] = i
	}

	var lengths []int
	start, end := 0, 0
	for i, letter := range s {
		end = max(end, lastIndex[letter-'a'])

		// No letter of this part occurs later, so this is the earliest possible cut.
		if i == end {
			lengths = append(lengths, end-start+1)
			start = end + 1
		}
	}
	return lengths
}
