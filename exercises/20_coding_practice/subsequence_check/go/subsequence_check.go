// # Is Subsequence
//
// An editor's fuzzy finder matches `usercontroller` when you type `usctl`. Return whether `s` is a
// subsequence of `t`, that is, whether you can obtain `s` by deleting letters from `t`.
//
// 1. The letters must appear in the same order, but they don't have to be adjacent.
// 2. Each letter of `t` can match at most one letter of `s`.
// 3. The empty string is a subsequence of every string.
// 4. Each string has 0 to 300,000 lowercase letters. Use O(n) time.
//
// Example: `"ace"` is a subsequence of `"abcde"`, but `"aec"` and `"aa"` are not.
//
// How it's tested: examples and random strings are checked against a brute-force solution. The time
// for the longest strings is compared with the time for short ones.

package subsequence

func isSubsequence(s string, t string) bool {
	panic("step 1: match the letters of s in one pass over t")
}
