// # Permutations II
//
// A test replays a list of events in every possible order. Some events are identical, and swapping two
// of those doesn't make a new test. Return every distinct permutation of `nums`.
//
// 1. Each permutation appears exactly once. The permutations may be in any order.
// 2. There are 1 to 12 unsorted values between -10 and 10, and at most 5,040 distinct permutations.
// 3. Don't generate all n! orderings and remove the duplicates later.
//
// Example: `permuteUnique([8, 3, 8])` returns `[[3, 8, 8], [8, 3, 8], [8, 8, 3]]`.
//
// How it's tested: examples and random slices are checked against a model. One input of 12 values has
// only 132 distinct permutations, but too many orderings to generate them all.

package permutations

func permuteUnique(nums []int) [][]int {
	panic("step 1: try each distinct remaining value in each position")
}
