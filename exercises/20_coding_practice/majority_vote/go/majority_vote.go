// # Majority Element
//
// You query several replicas and accept the value that more than half of them report. Return the value
// that makes up more than half of `nums`.
//
// 1. There is always such a value.
// 2. There are 1 to 300,001 values, each between -10^9 and 10^9.
// 3. Counting each value with a separate pass is too slow. Aim for O(n) time and O(1) space.
//
// Example: the majority element of `[2, 1, 2, 3, 2]` is 2, with three votes out of five.
//
// How it's tested: the tests cover examples and random slices. On slices of up to 128,000 values,
// the time must grow about linearly.

package majority

func majorityElement(nums []int) int {
	panic("step 1: cancel out pairs of different values")
}
