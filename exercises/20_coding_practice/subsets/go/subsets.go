// # Subsets
//
// A service has several feature flags, and you want to test it with every combination of them turned
// on. Return all subsets of `nums`.
//
// 1. Include the empty subset and the full one.
// 2. Each subset appears exactly once. The subsets, and the values in each, may be in any order.
// 3. There are 1 to 10 distinct, unsorted values between -10 and 10.
//
// Example: `[7, 4, 9]` has the subsets `[]`, `[7]`, `[4]`, `[9]`, `[7, 4]`, `[7, 9]`, `[4, 9]` and
// `[7, 4, 9]`.
//
// How it's tested: examples and random slices of up to 10 values are checked against a model.

package subsets

func subsets(nums []int) [][]int {
	panic("step 1: return each subset once")
}
