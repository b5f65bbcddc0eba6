// # Sliding Window Maximum
//
// An autoscaler sizes a service for the highest load among the last `k` samples. Return the maximum of
// each window of `k` consecutive values in `nums`, from left to right.
//
// 1. Only full windows count, so the result has `len(nums) - k + 1` values.
// 2. There are 1 to 150,000 values between -100,000 and 100,000, and they may repeat. `k` is between 1
//    and the number of values.
// 3. Aim for O(n) time. The tests also accept O(n log n), but not O(n k).
//
// Example: `maxSlidingWindow([]int{8, 3, 5, 4, 1, 6}, 3)` returns `[8, 5, 5, 6]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The tests
// also measure how the time grows when the window is half of a long slice.

package window

func maxSlidingWindow(nums []int, k int) []int {
	panic("step 1: keep a queue of the possible maximums")
}
