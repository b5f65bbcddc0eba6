// # Longest Consecutive Sequence
//
// Packets arrive out of order, and some arrive twice. Given their sequence numbers `nums`, return the
// length of the longest range of numbers that has no gaps.
//
// 1. Find the longest sequence `v, v + 1, v + 2, ...` whose values all appear in `nums`. Their
//    positions in `nums` don't matter.
// 2. Duplicates count once. If `nums` is empty, return 0.
// 3. There are up to 150,000 values between -10^9 and 10^9.
// 4. Aim for O(n) time. The tests also accept O(n log n), but not O(n²).
//
// Example: `longestConsecutive([]int{9, 3, 5, 4, 3})` returns 3, for the sequence 3, 4, 5.
//
// How it's tested: examples and random slices are checked against a brute-force solution. Long slices
// are timed against short ones, including one with many duplicates and one with no consecutive values.

package consecutive

func longestConsecutive(nums []int) int {
	panic("step 1: count each sequence from its smallest value")
}
