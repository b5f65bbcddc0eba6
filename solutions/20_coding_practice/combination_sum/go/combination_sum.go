package combinations

import "slices"

func combinationSum(candidates []int, target int) [][]int {
	sizes := slices.Sorted(slices.Values(candidates))
	var found [][]int
	var chosen []int

	// search only adds sizes from start on, so each combination is built in ascending order.
	var search func(start, remaining int)
	search = func(start, remaining int) {
		if remaining == 0 {
			found = append(found, slices.Clone(chosen))
			return
		}

		for i := start; i < len(sizes) && sizes[i] <= remaining; i++ {
			chosen = append(chosen, sizes[i])
			search(i, remaining-sizes[i]) // The same size may be used again.
			chosen = chosen[:len(chosen)-1]
		}
	}

	search(0, target)
	return found
}
