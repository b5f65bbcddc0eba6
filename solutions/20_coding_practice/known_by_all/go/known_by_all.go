package celebrity

func solution(knows func(a int, b int) bool) func(n int) int {
	return func(n int) int {
		// Each call rules out one of the two people.
		candidate := 0
		for other := 1; other < n; other++ {
			if knows(candidate, other) {
				candidate = other
			}
		}
		for other := range n {
			if other != candidate && (knows(candidate, other) || !knows(other, candidate)) {
				return -1
			}
		}
		return candidate
	}
}
