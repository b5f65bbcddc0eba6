package isomorphic

func isIsomorphic(s string, t string) bool {
	return mapsConsistently(s, t) && mapsConsistently(t, s)
}

// mapsConsistently indexes bytes, which is safe because the strings are ASCII.
func mapsConsistently(from, to string) bool {
	partners := map[byte]byte{}
	for i := range len(from) {
		if partner, ok := partners[from[i]]; !ok {
			partners[from[i]] = to[i]
		} else if partner != to[i] {
			return false
		}
	}
	return true
}
