// # Minimum Size Subarray Sum
//
// `nums` holds the number of bytes that a client downloaded in each second. Return the length of the
// shortest period in which it used up a whole quota of `target` bytes.
//
// 1. The period is a contiguous subarray whose sum is at least `target`. If there is none, return 0.
// 2. There are 1 to 150,000 values between 1 and 10,000, and `target` is between 1 and 10^9.
// 3. Aim for O(n) time. The tests also accept O(n log n), but not O(n²).
//
// Example: `minSubArrayLen(8, []int{2, 1, 5, 4, 1})` returns 2, for the subarray `[5, 4]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. Slices of up
// to 128,000 values are timed against short ones.

package subarray

func minSubArrayLen(target int, nums []int) int {
	panic("step 1: shrink the window while its sum is enough")
}
