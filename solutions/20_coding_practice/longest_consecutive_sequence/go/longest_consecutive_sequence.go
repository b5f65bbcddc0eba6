package consecutive

func longestConsecutive(nums []int) int {
	present := make(map[int]bool, len(nums))
	for _, value := range nums {
		present[value] = true
	}

	longest := 0
	// Ranging over the set visits each value once, however often it occurs in nums.
	for start := range present {
		// Counting only from the start of a sequence keeps the total work linear.
		if present[start-1] {
			continue
		}

		end := start + 1
		for present[end] {
			end++
		}
		longest = max(longest, end-start)
	}
	return longest
}
