package histogram

func Buckets(bounds, seconds []float64) []int {
	counts := make([]int, len(bounds))
	for _, value := range seconds {
		for i, bound := range bounds {
			if value <= bound {
				counts[i]++
			}
		}
	}
	return append(counts, len(seconds))
}
