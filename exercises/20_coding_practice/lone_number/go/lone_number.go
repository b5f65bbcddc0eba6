// # Single Number
//
// Every request ID is logged twice: once when the request arrives and once when the response is sent.
// One request never got a response. Return its ID.
//
// 1. Every value in `nums` occurs exactly twice, except for one that occurs once.
// 2. There are 1 to 400,001 values between -100,000 and 100,000, in any order.
// 3. Counting each value with a separate pass is too slow. Aim for O(n) time and O(1) space.
//
// Example: for `[7, 3, 9, 3, 7]`, the result is 9.
//
// How it's tested: the tests cover examples and random slices. The time for up to 128,000 values is
// compared with the time for a thousand.

package single

func singleNumber(nums []int) int {
	panic("step 1: combine the values so that pairs cancel out")
}
