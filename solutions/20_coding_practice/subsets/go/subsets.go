package subsets

import "slices"

func subsets(nums []int) [][]int {
	var found [][]int
	var chosen []int

	// search records the current subset, and then extends it with each value from start on.
	var search func(start int)
	search = func(start int) {
		// Store a copy, because later appends overwrite the array that chosen points to.
		found = append(found, slices.Clone(chosen))

		for i := start; i < len(nums); i++ {
			chosen = append(chosen, nums[i])
			search(i + 1)
			chosen = chosen[:len(chosen)-1]
		}
	}

	search(0)
	return found
}
