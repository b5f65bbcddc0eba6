package threesum

import "slices"

func threeSum(nums []int) [][]int {
	// Sorting puts equal values next to each other, and lets two pointers find the pairs.
	nums = slices.Sorted(slices.Values(nums))

	var triplets [][]int
	for i, first := range nums {
		if i > 0 && first == nums[i-1] {
			continue // The previous copy has already found these triplets.
		}

		left, right := i+1, len(nums)-1
		for left < right {
			switch sum := first + nums[left] + nums[right]; {
			case sum < 0:
				left++
			case sum > 0:
				right--
			default:
				triplets = append(triplets, []int{first, nums[left], nums[right]})
				// The first two values determine the third, so the second one has to change.
				left++
				for left < right && nums[left] == nums[left-1] {
					left++
				}
			}
		}
	}
	return triplets
}
