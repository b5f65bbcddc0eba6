// # Subarray Sum Equals K
//
// An account is off by exactly `k` cents, and you suspect that a batch of consecutive transactions in
// `nums` was applied twice. Count the candidates.
//
// 1. Return the number of nonempty contiguous subarrays whose sum is exactly `k`. They may overlap.
// 2. There are 1 to 250,000 values between -1,000 and 1,000, and `k` is between -10^7 and 10^7.
// 3. Aim for O(n) time. Trying every subarray is too slow.
//
// Example: `subarraySum([]int{3, -2, 2, 3}, 3)` returns 4.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time
// for 128,000 values is compared with the time for a thousand.

package subarrays

func subarraySum(nums []int, k int) int {
	panic("step 1: count the earlier prefix sums that match")
}
