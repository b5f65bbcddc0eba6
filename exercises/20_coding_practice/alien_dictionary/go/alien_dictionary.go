// # Alien Dictionary
//
// An old index was sorted with an unknown collation, meaning an unknown order of the letters. Recover
// that order from the sorted `words`, and return it as a string.
//
// 1. Words compare by the first letter in which they differ. A word comes before any longer word that
//    starts with it. The list may repeat a word.
// 2. The result contains every letter that occurs in the words exactly once. Any order under which the
//    list is sorted is accepted.
// 3. If there is no such order, return `""`.
// 4. There are 1 to 100,000 words of 1 to 100 letters from `a` to `z`. Use time proportional to their
//    total length.
//
// Example: `["tb", "ta", "ax"]` shows that b and t both come before a. Nothing is known about x, so
// `"btax"` is one valid result.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. One test
// measures how the time grows, up to a list of 64,000 words.

package alien

func alienOrder(words []string) string {
	panic("step 1: derive edges from adjacent words, then sort the letters topologically")
}
