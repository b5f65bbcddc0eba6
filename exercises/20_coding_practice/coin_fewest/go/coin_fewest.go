// # Coin Change
//
// A machine has to dispense an exact amount using as few coins as possible. Return the minimum number
// of coins that add up to `amount`, given the denominations `coins`.
//
// 1. Each denomination may be used any number of times.
// 2. If the amount can't be made, return -1. An amount of 0 takes zero coins.
// 3. There are 1 to 12 unsorted denominations between 1 and 2^31 - 1. The amount is 0 to 10,000.
// 4. Use O(k a) time for k denominations and an amount a. Trying every combination is too slow.
//
// Example: `coinChange([]int{1, 3, 4}, 6)` returns 2. Starting with the largest coin would take three.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Amounts
// of up to 10,000 rule out trying every combination, and show how the time grows with the amount.

package coins

func coinChange(coins []int, amount int) int {
	panic("step 1: find the fewest coins for each smaller amount")
}
