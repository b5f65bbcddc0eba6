package rooms

import "slices"

func minMeetingRooms(intervals [][]int) int {
	// It doesn't matter which meeting frees a room, so the starts and ends can be sorted separately.
	var starts, ends []int
	for _, meeting := range intervals {
		starts = append(starts, meeting[0])
		ends = append(ends, meeting[1])
	}
	slices.Sort(starts)
	slices.Sort(ends)

	rooms := 0
	for _, start := range starts {
		if ends[0] <= start {
			// This meeting takes over the room that becomes free first.
			ends = ends[1:]
		} else {
			rooms++
		}
	}
	return rooms
}
