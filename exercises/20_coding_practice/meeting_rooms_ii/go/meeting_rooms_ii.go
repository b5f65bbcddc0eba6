// # Meeting Rooms II
//
// An office wants to know how many meeting rooms its schedule requires. Return the fewest rooms that
// can hold all the meetings.
//
// 1. A meeting `[start, end]` needs a room from `start` up to, but not including, `end`. A room is
//    therefore free for a meeting that starts exactly when another one ends.
// 2. There are 1 to 64,000 meetings, in no particular order, with `0 <= start < end <= 1_000_000`.
// 3. Use O(n log n) time.
//
// Example: `[[9, 17], [13, 15], [10, 13]]` needs two rooms, because the two short meetings can share
// one.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Schedules
// of up to 64,000 meetings are timed against ones of a few hundred.

package rooms

func minMeetingRooms(intervals [][]int) int {
	panic("step 1: process the starts and ends in order of time")
}
