package colors

func sortColors(nums []int) {
	// nums[:low] holds 0s, nums[low:next] holds 1s, nums[next:high] is unseen, and nums[high:] holds 2s.
	low, next, high := 0, 0, len(nums)
	for next < high {
		switch nums[next] {
		case 0:
			nums[low], nums[next] = nums[next], nums[low]
			low++
			next++
		case 1:
			next++
		case 2:
			// The value that comes from the back is still unseen, so next stays where it is.
			high--
			nums[high], nums[next] = nums[next], nums[high]
		}
	}
}
