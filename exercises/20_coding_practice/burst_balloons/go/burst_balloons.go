// # Burst Balloons
//
// In an arcade game, you burst a row of balloons with the values `nums` one at a time, in any order.
// Return the highest total score for bursting all of them.
//
// 1. Bursting a balloon scores its value times the values of its current left and right neighbors. A
//    missing neighbor counts as 1.
// 2. After a balloon bursts, its two neighbors become adjacent.
// 3. There are 1 to 300 balloons with values between 0 and 100.
// 4. Aim for O(n³) time. Trying every order or every subset is too slow.
//
// Example: `maxCoins([]int{2, 6, 4})` returns 60. Bursting 6, 2 and 4 in that order scores 48 + 8 +
// 4.
//
// How it's tested: examples and random rows are checked against a brute-force solution. Rows of up to
// 200 balloons rule out an exponential search.

package balloons

func maxCoins(nums []int) int {
	panic("step 1: choose the last balloon to burst in each range")
}
