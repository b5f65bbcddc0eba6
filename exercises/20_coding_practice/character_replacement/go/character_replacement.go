// # Longest Repeating Character Replacement
//
// Each slot in a factory's schedule `s` is labeled with the product that it makes. You may reassign a
// few slots. Return the length of the longest run of a single product that you can get.
//
// 1. You may replace at most `k` letters with any other letters. A run is a contiguous substring of
//    identical letters.
// 2. `s` has 1 to 150,000 letters from `A` to `Z`, and `k` is between 0 and its length.
// 3. Use O(n) time. Trying every substring is too slow.
//
// Example: `characterReplacement("ABAACA", 1)` returns 4, for example by replacing the B with an A.
//
// How it's tested: examples and random strings are checked against a brute-force solution. The time for
// 128,000 letters is compared with the time for a short string.

package replacement

func characterReplacement(s string, k int) int {
	panic("step 1: keep a window that needs at most k changes")
}
