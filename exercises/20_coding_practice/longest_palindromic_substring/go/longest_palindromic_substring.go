// # Longest Palindromic Substring
//
// A palindrome reads the same forward and backward. Return the longest substring of `s` that is a
// palindrome.
//
// 1. A substring is contiguous, and its length may be odd or even. If there is a tie, return any of the
//    longest ones.
// 2. `s` has 1 to 6,000 ASCII letters and digits. Comparisons are case-sensitive.
// 3. Use O(n²) time or less. Checking every substring separately is too slow.
//
// Example: `longestPalindrome("xredders")` returns `"redder"`.
//
// How it's tested: examples, short strings and random ones are checked against a brute-force solution.
// Strings of up to 6,000 characters are timed against short ones.

package palindrome

func longestPalindrome(s string) string {
	panic("step 1: expand around every center")
}
