// # Largest Number
//
// In a puzzle game, each tile shows a number. You place all the tiles in a row, and your score is the
// number that their digits form. Return the best score for the tiles `nums`, as a string.
//
// 1. You may put the numbers in any order, but you can't rearrange the digits within a number.
// 2. The result has no leading zeros, so it is `"0"` if all numbers are 0.
// 3. There are 1 to 8,000 numbers between 0 and 10^9.
// 4. Use O(n log n) time.
//
// Example: `largestNumber([]int{5, 50, 56})` returns `"56550"`.
//
// How it's tested: examples and random slices are checked by trying every order. From a few dozen
// numbers to 8,000, the time must not grow much faster than n log n.

package largest

func largestNumber(nums []int) string {
	panic("step 1: sort with a comparison function for two neighbors")
}
