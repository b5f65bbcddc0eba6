// # Longest Substring Without Repeating Characters
//
// A radio station writes its playlist as a string `s`, with one character per song. Return the length
// of the longest stretch in which no song is played twice.
//
// 1. The stretch is a contiguous substring in which all characters are different.
// 2. `s` has 0 to 1,000,000 ASCII letters, digits, symbols and spaces. Comparisons are case-sensitive.
// 3. Use O(n) time. Building a new map from every index is too slow.
//
// Example: `lengthOfLongestSubstring("abcbde")` returns 4, for `"cbde"`.
//
// How it's tested: examples and random strings are checked against a brute-force solution. A long
// string is timed against short ones, and the longest has a time limit.

package substring

func lengthOfLongestSubstring(s string) int {
	panic("step 1: move the window's start past each repeat")
}
