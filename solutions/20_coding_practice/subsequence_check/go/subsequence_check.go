package subsequence

func isSubsequence(s string, t string) bool {
	matched := 0
	for i := range len(t) {
		if matched < len(s) && s[matched] == t[i] {
			matched++
		}
	}
	return matched == len(s)
}
