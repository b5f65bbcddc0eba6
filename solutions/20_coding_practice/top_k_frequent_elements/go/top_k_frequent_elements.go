package frequent

func topKFrequent(nums []int, k int) []int {
	counts := map[int]int{}
	for _, value := range nums {
		counts[value]++
	}

	// This is a bucket sort. A count is at most len(nums), so it can serve as an index.
	withCount := make([][]int, len(nums)+1)
	for value, count := range counts {
		withCount[count] = append(withCount[count], value)
	}

	// The answer is unique, so the last bucket that is needed fits exactly.
	top := make([]int, 0, k)
	for count := len(nums); len(top) < k; count-- {
		top = append(top, withCount[count]...)
	}
	return top
}
