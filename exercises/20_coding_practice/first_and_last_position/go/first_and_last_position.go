// # Find First and Last Position of Element in Sorted Array
//
// An index holds the timestamps of log entries in ascending order, and many entries can share a
// timestamp. Return `[first, last]`, the first and last indexes at which `target` occurs in `nums`.
//
// 1. If `target` doesn't occur, return `[-1, -1]`.
// 2. `nums` has 0 to 1,000,000 values. All values, including `target`, are between -10^9 and 10^9.
// 3. Use O(log n) time, even if all of the values are equal.
//
// Example: `searchRange([]int{2, 4, 4, 4, 9}, 4)` returns `[1, 3]`.
//
// How it's tested: examples and random slices are checked against a linear scan. Repeated searches of
// up to 1,000,000 values are timed against searches of a short slice.

package position

func searchRange(nums []int, target int) []int {
	panic("step 1: search for each boundary separately")
}
