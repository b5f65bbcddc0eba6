package problem

import "slices"

// IntervalUnion merges the closed intervals that share a point, and returns them in ascending order. It
// is a brute-force model that takes O(n²) time.
func IntervalUnion(intervals [][]int) [][]int {
	var starts, ends []int
	for _, interval := range intervals {
		start, end := interval[0], interval[1]
		if !slices.ContainsFunc(intervals, func(other []int) bool { return other[0] < start && start <= other[1] }) {
			starts = append(starts, start)
		}
		if !slices.ContainsFunc(intervals, func(other []int) bool { return other[0] <= end && end < other[1] }) {
			ends = append(ends, end)
		}
	}

	starts, ends = slices.Compact(Sorted(starts)), slices.Compact(Sorted(ends))
	return Slice(len(starts), func(i int) []int { return []int{starts[i], ends[i]} })
}
