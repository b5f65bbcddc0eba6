// # Next Permutation
//
// A test runner tries every ordering of a list of events, and it has to compute each ordering from the
// previous one. Rearrange `nums` into the smallest permutation that is greater than the current one.
//
// 1. Permutations are ordered lexicographically, which is the order of `slices.Compare`.
// 2. If there is no greater permutation, rearrange `nums` into ascending order.
// 3. Modify `nums` in place.
// 4. There are 1 to 150,000 values between 0 and 100, and they may repeat.
// 5. Aim for O(n) time and O(1) space. Listing the permutations or trying all pairs is too slow.
//
// Example: `[2, 5, 4, 1]` becomes `[4, 1, 2, 5]`, and `[7, 7, 3]` becomes `[3, 7, 7]`.
//
// How it's tested: all permutations of some small slices are checked against a brute-force solution.
// Slices of up to 128,000 values are timed against short ones.

package permutation

func nextPermutation(nums []int) {
	panic("step 1: find the rightmost element that can increase")
}
