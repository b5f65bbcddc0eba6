package permutation

import "slices"

func nextPermutation(nums []int) {
	// Find the longest suffix that never increases. No rearrangement can make that suffix larger.
	pivot := len(nums) - 2
	for pivot >= 0 && nums[pivot] >= nums[pivot+1] {
		pivot--
	}

	// Replace the value before it with the smallest larger one, which is the last larger one.
	if pivot >= 0 {
		larger := len(nums) - 1
		for nums[larger] <= nums[pivot] {
			larger--
		}
		nums[pivot], nums[larger] = nums[larger], nums[pivot]
	}

	// The suffix is still in descending order, so reversing it makes it as small as possible.
	slices.Reverse(nums[pivot+1:])
}
