// # Next Greater Element I
//
// `nums2` holds a stock's daily prices, and `nums1` holds some of those prices. For each price in
// `nums1`, find it in `nums2` and report the first higher price that comes after it.
//
// 1. Return the results in the order of `nums1`. Use -1 if no later price is higher.
// 2. Neither slice is empty or has duplicates, and every value of `nums1` is in `nums2`.
// 3. Values are between 0 and 250,000. Use O(n) time.
//
// Example: for `nums1 = [3, 6, 2]` and `nums2 = [4, 2, 3, 6, 5]`, the result is `[6, -1, 3]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. As both
// slices grow to 128,000 values, the time must grow about linearly.

package nextgreater

func nextGreaterElement(nums1 []int, nums2 []int) []int {
	panic("step 1: keep the unanswered values on a stack")
}
