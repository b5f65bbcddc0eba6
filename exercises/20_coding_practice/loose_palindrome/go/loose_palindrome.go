// # Valid Palindrome
//
// People type the same code or name with different spaces, dashes and capitalization. Return whether
// `s` reads the same forward and backward once you ignore those differences.
//
// 1. Only letters and digits count. If there are none, return `true`.
// 2. Letters are compared case-insensitively. A digit equals only itself.
// 3. `s` has 1 to 600,000 printable ASCII characters. Use O(n) time, and aim for O(1) space.
//
// Example: `"Was it a rat I saw?"` is a palindrome. `"1a2"` is not.
//
// How it's tested: examples and random strings are checked by reversing a cleaned-up copy. The time
// for up to 256,000 characters is compared with the time for a short string.

package palindrome

func isPalindrome(s string) bool {
	panic("step 1: move two pointers inward, skipping punctuation")
}
