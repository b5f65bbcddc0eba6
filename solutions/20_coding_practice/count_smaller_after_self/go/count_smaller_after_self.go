package smaller

func countSmaller(nums []int) []int {
	// Sorting the indexes instead of the values keeps track of whose count to update.
	indexes := make([]int, len(nums))
	for i := range indexes {
		indexes[i] = i
	}
	counts := make([]int, len(nums))
	buffer := make([]int, len(nums))

	var mergeSort func(part []int)
	mergeSort = func(part []int) {
		if len(part) < 2 {
			return
		}
		left, right := part[:len(part)/2], part[len(part)/2:]
		mergeSort(left)
		mergeSort(right)

		// Merge into the buffer, because left and right share their array with part.
		merged := buffer[:0]
		taken := 0
		for _, index := range left {
			for taken < len(right) && nums[right[taken]] < nums[index] {
				merged = append(merged, right[taken])
				taken++
			}
			// Everything taken from the right so far is smaller, and comes later in nums.
			counts[index] += taken
			merged = append(merged, index)
		}
		// The rest of right is already in place.
		copy(part, merged)
	}

	mergeSort(indexes)
	return counts
}
