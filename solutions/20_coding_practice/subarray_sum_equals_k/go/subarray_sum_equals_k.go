package subarrays

func subarraySum(nums []int, k int) int {
	// prefixes counts the earlier prefix sums, starting with the empty prefix.
	prefixes := map[int]int{0: 1}
	count, sum := 0, 0
	for _, value := range nums {
		sum += value
		count += prefixes[sum-k]
		prefixes[sum]++
	}
	return count
}
