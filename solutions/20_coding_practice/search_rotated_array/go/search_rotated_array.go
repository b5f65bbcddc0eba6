package rotated

func search(nums []int, target int) int {
	low, high := 0, len(nums)-1
	for low <= high {
		middle := low + (high-low)/2
		if nums[middle] == target {
			return middle
		}

		// At least one half is sorted, and its endpoints tell whether it can contain the target.
		var goLeft bool
		if nums[low] <= nums[middle] {
			goLeft = nums[low] <= target && target < nums[middle]
		} else {
			goLeft = target < nums[middle] || target > nums[high]
		}

		if goLeft {
			high = middle - 1
		} else {
			low = middle + 1
		}
	}
	return -1
}
