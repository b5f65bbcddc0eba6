// # Longest Common Prefix
//
// A shell completes a file name as far as all the candidates agree. Return the longest string that
// every word in `strs` starts with.
//
// 1. If the words have no common prefix, return `""`.
// 2. There are 1 to 200 words, each of 0 to 200 lowercase letters.
// 3. Aim to read each letter at most once.
//
// Example: for `["server", "serial", "serve"]`, the result is `"ser"`.
//
// How it's tested: examples and random slices are checked by trying every prefix of the first word.
// One test uses the largest input.

package prefix

func longestCommonPrefix(strs []string) string {
	panic("step 1: compare the words one position at a time")
}
