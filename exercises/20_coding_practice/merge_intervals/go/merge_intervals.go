// # Merge Intervals
//
// Several monitors report the periods in which a service was down. The reports overlap, and a status
// page should list each outage once. Return the merged intervals, in any order.
//
// 1. An interval `[start, end]` includes both endpoints, and `0 <= start <= end <= 1_000_000`.
// 2. Merge intervals that have at least one point in common. `[1, 2]` and `[2, 3]` merge, but
//    `[1, 2]` and `[3, 4]` don't, because time is continuous.
// 3. There are 1 to 64,000 intervals, in no particular order. Use O(n log n) time.
//
// Example: `[[9, 12], [0, 5], [2, 3], [5, 7]]` becomes `[[0, 7], [9, 12]]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// for up to 64,000 separate, nested or chained intervals is compared with the time for a few hundred.

package intervals

func merge(intervals [][]int) [][]int {
	panic("step 1: sort by start, and extend the last merged interval or add a new one")
}
