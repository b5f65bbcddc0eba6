package permutations

import "slices"

func permute(nums []int) [][]int {
	var found [][]int
	chosen := make([]int, 0, len(nums))
	used := make([]bool, len(nums))

	// search tries each unused value in the next position.
	var search func()
	search = func() {
		if len(chosen) == len(nums) {
			// Store a copy, because the search keeps writing to the same array.
			found = append(found, slices.Clone(chosen))
			return
		}

		for i, value := range nums {
			if used[i] {
				continue
			}
			used[i] = true
			chosen = append(chosen, value)
			search()
			chosen = chosen[:len(chosen)-1]
			used[i] = false
		}
	}

	search()
	return found
}
