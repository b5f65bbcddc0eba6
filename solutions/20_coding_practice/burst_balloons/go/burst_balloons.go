package balloons

import "slices"

func maxCoins(nums []int) int {
	// The two extra balloons stand for the missing neighbors, and never burst.
	row := slices.Concat([]int{1}, nums, []int{1})

	// best[left][right] is the score for bursting every balloon strictly between left and right.
	best := make([][]int, len(row))
	for left := range best {
		best[left] = make([]int, len(row))
	}

	// A range depends only on narrower ones.
	for width := 2; width < len(row); width++ {
		for left := range len(row) - width {
			right := left + width
			for last := left + 1; last < right; last++ {
				// The balloon that bursts last separates the two sides until then, so they are independent.
				sides := best[left][last] + best[last][right]
				score := sides + row[left]*row[last]*row[right]
				best[left][right] = max(best[left][right], score)
			}
		}
	}
	return best[0][len(row)-1]
}
