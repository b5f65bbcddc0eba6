// # Combination Sum
//
// A warehouse ships screws in boxes of the sizes `candidates` and has an unlimited supply of each.
// Return every combination of boxes that adds up to `target`.
//
// 1. Each size may be used any number of times.
// 2. Each combination appears exactly once. The combinations, and the sizes in each, may be in any
//    order.
// 3. There are 1 to 30 distinct, unsorted sizes between 2 and 40. The target is 1 to 70, and it has
//    fewer than 150 combinations.
// 4. Don't explore different orderings of the same boxes, because there are far too many.
//
// Example: `combinationSum([5, 3, 4], 12)` returns `[[3, 3, 3, 3], [3, 4, 5], [4, 4, 4]]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. A target of
// 70 with small boxes has too many orderings to explore.

package combinations

func combinationSum(candidates []int, target int) [][]int {
	panic("step 1: build each combination in only one order")
}
