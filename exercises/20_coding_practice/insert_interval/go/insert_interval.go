// # Insert Interval
//
// A calendar stores a person's busy periods as a sorted slice without overlaps. Add `newInterval`,
// and return a slice that is still sorted and without overlaps.
//
// 1. An interval `[start, end]` includes both endpoints, and `0 <= start <= end <= 1_000_000`.
// 2. `intervals` has 0 to 64,000 intervals in ascending order, and no two have a point in common.
// 3. Merge `newInterval` with every interval that it shares a point with. `[1, 2]` and `[2, 3]`
//    merge, but `[1, 2]` and `[3, 4]` don't.
// 4. Aim for O(n) time, without sorting. Quadratic time is too slow.
//
// Example: inserting `[4, 10]` into `[[0, 1], [3, 5], [10, 12], [15, 16]]` results in
// `[[0, 1], [3, 12], [15, 16]]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// for 64,000 intervals is compared with the time for a few hundred.

package intervals

func insert(intervals [][]int, newInterval []int) [][]int {
	panic("step 1: separate the intervals before, overlapping and after the new one")
}
