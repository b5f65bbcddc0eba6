package kth

import "math/rand/v2"

func findKthLargest(nums []int, k int) int {
	target := len(nums) - k
	for {
		pivot := nums[rand.IntN(len(nums))]
		start, end := partition(nums, pivot)
		switch {
		case target < start:
			nums = nums[:start]
		case target >= end:
			nums, target = nums[end:], target-end
		default:
			return pivot
		}
	}
}

// partition moves the values that equal pivot to nums[start:end], between the smaller and the larger ones.
func partition(nums []int, pivot int) (start, end int) {
	end = len(nums)
	for i := 0; i < end; {
		switch {
		case nums[i] < pivot:
			nums[i], nums[start] = nums[start], nums[i]
			start++
			i++
		case nums[i] > pivot:
			end--
			nums[i], nums[end] = nums[end], nums[i]
		default:
			i++
		}
	}
	return start, end
}
