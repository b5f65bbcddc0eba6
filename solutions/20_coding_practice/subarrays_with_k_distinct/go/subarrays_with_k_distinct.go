package distinct

func subarraysWithKDistinct(nums []int, k int) int {
	// A window can track "at most", because shrinking it never adds a value.
	return countAtMost(nums, k) - countAtMost(nums, k-1)
}

// countAtMost counts the subarrays that have at most limit distinct values.
func countAtMost(nums []int, limit int) int {
	counts := map[int]int{}
	total, start := 0, 0
	for end, value := range nums {
		counts[value]++
		for len(counts) > limit {
			oldest := nums[start]
			counts[oldest]--
			if counts[oldest] == 0 {
				delete(counts, oldest) // Otherwise, len would still count the key.
			}
			start++
		}

		// Every suffix of the window is within the limit too.
		total += end - start + 1
	}
	return total
}
