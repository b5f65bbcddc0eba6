// # Non-overlapping Intervals
//
// A bug allowed teams to double-book a test machine. Return the minimum number of bookings to cancel
// so that none of the remaining ones overlap.
//
// 1. A booking is `[start, end]` with `start < end`. The end is exclusive, so another booking may
//    start at that time.
// 2. The bookings are in no particular order. Identical bookings overlap, and each one counts.
// 3. There are 1 to 150,000 bookings, with times between -100,000 and 100,000. Use O(n log n) time.
//
// Example: `[[4, 7], [0, 9], [3, 5], [1, 4]]` returns 2, keeping `[1, 4]` and `[4, 7]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// for 128,000 bookings is compared with the time for a short slice.

package intervals

func eraseOverlapIntervals(intervals [][]int) int {
	panic("step 1: sort the bookings, and keep each one that fits")
}
