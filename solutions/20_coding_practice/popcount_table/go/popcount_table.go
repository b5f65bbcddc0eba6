package popcount

func countBits(n int) []int {
	counts := make([]int, n+1)
	for i := 1; i < len(counts); i++ {
		counts[i] = counts[i>>1] + i&1
	}
	return counts
}
