package meetings

import (
	"cmp"
	"slices"
)

func canAttendMeetings(intervals [][]int) bool {
	meetings := slices.Clone(intervals) // Sorting in place would reorder the caller's slice.
	slices.SortFunc(meetings, func(a, b []int) int { return cmp.Compare(a[0], b[0]) })
	for i := 1; i < len(meetings); i++ {
		if meetings[i][0] < meetings[i-1][1] {
			return false
		}
	}
	return true
}
