// # Subarrays with K Different Integers
//
// A log `nums` lists the customer behind each request. For a report on how traffic is interleaved,
// count the stretches of the log that involve exactly `k` customers.
//
// 1. Count the nonempty contiguous subarrays that contain exactly `k` distinct values. Subarrays at
//    different positions count separately, even if their contents are equal.
// 2. There are 1 to 100,000 values. The values and `k` are between 1 and the length of the slice.
// 3. Use O(n) time for any `k`.
//
// Example: `subarraysWithKDistinct([]int{1, 2, 2, 3, 2}, 2)` returns 7.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The tests
// also measure how the time grows, with a small `k` and with a large one.

package distinct

func subarraysWithKDistinct(nums []int, k int) int {
	panic("step 1: count the subarrays with at most k values")
}
