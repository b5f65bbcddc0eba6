package permutations

import "slices"

func permuteUnique(nums []int) [][]int {
	items := slices.Sorted(slices.Values(nums))
	used := make([]bool, len(items))
	chosen := make([]int, 0, len(items))
	var found [][]int

	// search tries each distinct unused item in the next position.
	var search func()
	search = func() {
		if len(chosen) == len(items) {
			found = append(found, slices.Clone(chosen))
			return
		}

		for i, item := range items {
			// Equal items are used from left to right, so each permutation is built only once.
			mustWait := i > 0 && item == items[i-1] && !used[i-1]
			if used[i] || mustWait {
				continue
			}
			used[i] = true
			chosen = append(chosen, item)
			search()
			chosen = chosen[:len(chosen)-1]
			used[i] = false
		}
	}

	search()
	return found
}
