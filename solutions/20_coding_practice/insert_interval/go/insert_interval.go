package intervals

import "slices"

func insert(intervals [][]int, newInterval []int) [][]int {
	start, end := newInterval[0], newInterval[1]

	// Skip the intervals that end before the new one starts.
	first := 0
	for first < len(intervals) && intervals[first][1] < start {
		first++
	}

	// Absorb the intervals that overlap it.
	after := first
	for after < len(intervals) && intervals[after][0] <= end {
		start = min(start, intervals[after][0])
		end = max(end, intervals[after][1])
		after++
	}

	// Concat builds a new slice. Appending to intervals[:first] could overwrite intervals[after].
	return slices.Concat(intervals[:first], [][]int{{start, end}}, intervals[after:])
}
