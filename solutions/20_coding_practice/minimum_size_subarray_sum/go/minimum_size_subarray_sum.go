package subarray

import "math"

func minSubArrayLen(target int, nums []int) int {
	shortest := math.MaxInt
	start, sum := 0, 0
	for end, value := range nums {
		sum += value

		// A later end can only make a longer subarray from this start, so the start is done.
		for sum >= target {
			shortest = min(shortest, end-start+1)
			sum -= nums[start]
			start++
		}
	}

	if shortest == math.MaxInt {
		return 0
	}
	return shortest
}
