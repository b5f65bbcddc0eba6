// # Kth Largest Element in an Array
//
// A dashboard shows a latency percentile, which is a single element of the sorted samples. Sorting all
// of them does more work than necessary. Return the `k`th largest value in `nums`.
//
// 1. `k = 1` is the maximum, and duplicates count separately. You may rearrange `nums`.
// 2. There are 1 to 250,000 values between -10,000 and 10,000. `k` is between 1 and the number of
//    values.
// 3. Aim for O(n) expected time. The tests also accept O(n log n), but not O(n^2), even for sorted
//    input or equal values.
//
// Example: `findKthLargest([]int{4, 9, 1, 9, 6}, 3)` returns 6.
//
// How it's tested: examples and random slices are checked by sorting. On sorted, shuffled and
// mostly equal slices, the time for up to 128,000 values is compared with the time for a short
// slice.

package kth

func findKthLargest(nums []int, k int) int {
	panic("step 1: partition, and keep the side with the answer")
}
