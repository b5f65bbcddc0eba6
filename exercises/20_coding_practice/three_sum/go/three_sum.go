// # 3Sum
//
// An auditor is looking for three ledger entries that cancel each other out. Return all triplets of
// values in `nums` that add up to 0.
//
// 1. The three values must come from three different indexes.
// 2. Report each combination of values only once. The triplets, and the values within each triplet, may
//    be in any order.
// 3. There are 3 to 3,000 values between -100,000 and 100,000.
// 4. Use O(n²) time.
//
// Example: `threeSum([]int{2, -1, 0, -1, -2})` returns `[[-2, 0, 2], [-1, -1, 2]]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The tests
// also measure how the time grows, up to 3,000 values and 29,000 triplets.

package threesum

func threeSum(nums []int) [][]int {
	panic("step 1: sort, fix one value and search for a pair")
}
