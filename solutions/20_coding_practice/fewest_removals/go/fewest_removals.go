package intervals

import (
	"cmp"
	"math"
	"slices"
)

func eraseOverlapIntervals(intervals [][]int) int {
	byEnd := slices.Clone(intervals)
	slices.SortFunc(byEnd, func(a, b []int) int { return cmp.Compare(a[1], b[1]) })
	canceled, freeAt := 0, math.MinInt
	for _, booking := range byEnd {
		if booking[0] < freeAt {
			canceled++
		} else {
			freeAt = booking[1]
		}
	}
	return canceled
}
