package subsets

import "slices"

func subsetsWithDup(nums []int) [][]int {
	items := slices.Sorted(slices.Values(nums))
	var found [][]int
	var chosen []int

	// search records the current subset, and then extends it with each distinct item from start on.
	var search func(start int)
	search = func(start int) {
		found = append(found, slices.Clone(chosen))

		for i := start; i < len(items); i++ {
			// An equal item in the same position has already produced the same subsets.
			if i > start && items[i] == items[i-1] {
				continue
			}
			chosen = append(chosen, items[i])
			search(i + 1)
			chosen = chosen[:len(chosen)-1]
		}
	}

	search(0)
	return found
}
