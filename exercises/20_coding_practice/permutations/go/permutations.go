// # Permutations
//
// Messages can arrive in any order, so a test replays a list of events in every possible order. Return
// all permutations of `nums`.
//
// 1. A permutation contains each value once.
// 2. Each permutation appears exactly once, and they may be in any order.
// 3. There are 1 to 7 distinct, unsorted values between -10 and 10.
//
// Example: `[8, 3, 5]` has the permutations `[8, 3, 5]`, `[8, 5, 3]`, `[3, 8, 5]`, `[3, 5, 8]`,
// `[5, 8, 3]` and `[5, 3, 8]`.
//
// How it's tested: examples and random slices are checked against a model. The largest input has 5,040
// permutations.

package permutations

func permute(nums []int) [][]int {
	panic("step 1: try each unused value in the next position")
}
