// # Contains Duplicate II
//
// When a payment service sees the same order ID twice within a few messages, it assumes that the
// client has retried. Return whether `nums` has two equal values that are at most `k` indexes apart.
//
// 1. A distance of exactly `k` counts. A value is not a duplicate of itself.
// 2. There are 1 to 250,000 values, each between -10^9 and 10^9. `k` is between 0 and 250,000.
// 3. Use O(n) time, regardless of `k`.
//
// Example: in `[7, 4, 9, 7]`, the two 7s are three apart, so the result is `true` for `k = 3` and
// `false` for `k = 2`.
//
// How it's tested: examples and random slices are checked by trying every pair. With a small and a
// large `k`, the time for up to 128,000 values is compared with the time for a short slice.

package duplicate

func containsNearbyDuplicate(nums []int, k int) bool {
	panic("step 1: remember where you last saw each value")
}
