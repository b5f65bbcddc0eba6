// # First Unique Character in a String
//
// In a list of user IDs, which is the first one that appears only once? This is the same problem with
// letters. Return the index of the first letter that occurs exactly once in `s`.
//
// 1. If every letter occurs more than once, return -1.
// 2. `s` has 1 to 1,000,001 lowercase English letters. Use O(n) time.
//
// Example: for `"seasons"`, the result is 1, because `s` occurs three times and `e` only once.
//
// How it's tested: examples and random strings are checked against a brute-force solution. The time
// for 512,000 letters is compared with the time for a short string.

package unique

func firstUniqChar(s string) int {
	panic("step 1: count the letters, then scan again")
}
