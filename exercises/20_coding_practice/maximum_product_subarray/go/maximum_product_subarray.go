// # Maximum Product Subarray
//
// Each stage of a signal pipeline multiplies its input by a gain. A negative gain inverts the signal,
// and a gain of 0 mutes it. Given the gains `nums`, return the largest product of any nonempty
// contiguous subarray.
//
// 1. There are 1 to 100,000 gains between -10 and 10. The result may be negative or 0.
// 2. The product of every subarray fits in a signed 32-bit integer.
// 3. Take O(n) time.
//
// Example: `maxProduct([]int{3, -1, 4})` returns 4, and `maxProduct([]int{-2, 5, -3, 0, 7})` returns
// 30.
//
// How it's tested: examples and random slices are checked against a brute-force solution. Slices of
// up to 100,000 gains are timed against short ones.

package product

func maxProduct(nums []int) int {
	panic("step 1: track the products that end at each position")
}
