// # Remove K Digits
//
// In a puzzle game, the player crosses out digits of a long number to make it as small as possible.
// Remove exactly `k` digits from `num`, and return the smallest possible result as a string.
//
// 1. The remaining digits keep their original order.
// 2. The result has no leading zeros, and dropping them doesn't count toward `k`. If the result is zero
//    or no digits are left, return `"0"`.
// 3. `num` has 1 to 600,000 digits and no leading zeros, and `k` is between 1 and its length. Neither
//    `num` nor the result has to fit in an `int`.
// 4. Use O(n) time for any `k`.
//
// Example: `removeKdigits("52719", 2)` returns `"219"`.
//
// How it's tested: examples and random numbers are checked against a brute-force solution. The time for
// 512,000 digits is compared with the time for a shorter number.

package digits

func removeKdigits(num string, k int) string {
	panic("step 1: remove digits that precede a smaller digit")
}
