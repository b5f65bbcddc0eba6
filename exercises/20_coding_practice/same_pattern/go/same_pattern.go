// # Isomorphic Strings
//
// A log was anonymized by consistently replacing each character with another. Return whether such a
// one-to-one mapping turns `s` into `t`.
//
// 1. All occurrences of a character must map to the same character, which may be itself.
// 2. Two different characters can't map to the same character.
// 3. The strings have the same length, from 1 to 600,000, and consist of any ASCII characters.
// 4. Use O(n) time.
//
// Example: `"noon"` and `"deed"` are isomorphic. `"ab"` and `"cc"` are not.
//
// How it's tested: examples and random strings are checked by comparing every pair of indexes. The
// time for 512,000 characters is compared with the time for a few thousand.

package isomorphic

func isIsomorphic(s string, t string) bool {
	panic("step 1: record the mapping and check it")
}
