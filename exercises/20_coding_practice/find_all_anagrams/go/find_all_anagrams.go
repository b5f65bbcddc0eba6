// # Find All Anagrams in a String
//
// A spam filter looks for a banned word `p` even if its letters have been shuffled. Return every index
// of the text `s` at which an anagram of `p` starts, in any order.
//
// 1. An anagram of `p` has the same letters, each the same number of times. `p` is an anagram of
//    itself, and matches may overlap.
// 2. Both strings have 1 to 150,000 letters from `a` to `z`. `p` may be longer than `s`.
// 3. The time per index must not depend on the length of `p`.
//
// Example: `findAnagrams("abaxaab", "aab")` returns `[0, 4]`.
//
// How it's tested: examples and random strings are checked against a brute-force solution. One test
// measures how the time grows when both strings get longer.

package anagrams

func findAnagrams(s string, p string) []int {
	panic("step 1: slide a window of letter counts over the text")
}
