// # Longest Increasing Subsequence
//
// Numbered messages have arrived out of order. How many of them can stay in place if you move the
// others? Return the length of the longest increasing subsequence (LIS) of `nums`.
//
// 1. A subsequence omits any number of elements and keeps the rest in order.
// 2. Each of its elements must be strictly greater than the previous one.
// 3. There are 1 to 300,000 numbers between -150,000 and 150,000.
// 4. Take O(n log n) time. The O(n²) solution is a good first step, but it is too slow here.
//
// Example: `lengthOfLIS([]int{5, 6, 1, 2, 9, 3, 4})` returns 4, for the subsequence 1, 2, 3, 4.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time
// for 256,000 numbers is compared with the time for a short slice.

package increasing

func lengthOfLIS(nums []int) int {
	panic("step 1: keep the subsequence of each length that is easiest to extend")
}
