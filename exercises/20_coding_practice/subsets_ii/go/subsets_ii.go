// # Subsets II
//
// A store wants to list every bundle that it could make from the items on a shelf. Identical items are
// interchangeable. Return every distinct subset of `nums`, including the empty one.
//
// 1. A subset may contain a value as many times as `nums` does.
// 2. Each subset appears exactly once. The subsets, and the values in each, may be in any order.
// 3. There are 1 to 40 unsorted values between -10 and 10, and at most 1,024 distinct subsets.
// 4. Don't generate all 2^n subsets and remove the duplicates later.
//
// Example: `[7, 4, 7]` has the subsets `[]`, `[4]`, `[4, 7]`, `[4, 7, 7]`, `[7]` and `[7, 7]`.
//
// How it's tested: examples and random slices are checked against a model. Generating all 2^n subsets
// times out on 40 values with few distinct subsets.

package subsets

func subsetsWithDup(nums []int) [][]int {
	panic("step 1: extend the current subset with each distinct remaining value")
}
