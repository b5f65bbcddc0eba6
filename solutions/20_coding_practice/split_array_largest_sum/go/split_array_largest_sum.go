package split

import "slices"

func splitArray(nums []int, k int) int {
	total := 0
	for _, size := range nums {
		total += size
	}

	// No limit below the largest element can work, and the total always does.
	low, high := slices.Max(nums), total
	for low < high {
		limit := low + (high-low)/2
		// Fewer than k parts are fine, because splitting a part never increases a sum.
		if partsNeeded(nums, limit) <= k {
			high = limit
		} else {
			low = limit + 1
		}
	}
	return low
}

// partsNeeded fills each part as far as the limit allows, which gives the fewest parts.
func partsNeeded(nums []int, limit int) int {
	parts, sum := 1, 0
	for _, size := range nums {
		if sum+size > limit {
			parts++
			sum = 0
		}
		sum += size
	}
	return parts
}
