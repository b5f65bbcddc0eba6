// # Coin Change II
//
// In how many ways can a machine dispense `amount` with the denominations `coins`? The order in which
// the coins come out doesn't matter, so you are counting combinations.
//
// 1. Each denomination may be used any number of times.
// 2. An amount of 0 has one combination. If the amount can't be made, return 0.
// 3. There are 1 to 300 distinct, unsorted denominations between 1 and 5,000. The amount is 0 to
//    5,000, and the result fits in a signed 32-bit integer.
// 4. Use O(k a) time for k denominations and an amount a. Listing the combinations is too slow.
//
// Example: `change(4, []int{1, 2})` returns 3. The combinations use zero, one or two 2s.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Other
// inputs have too many combinations to list, and one test measures how the time grows with the
// amount.

package coins

func change(amount int, coins []int) int {
	panic("step 1: count the combinations, adding one denomination at a time")
}
