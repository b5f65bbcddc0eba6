// # Group Anagrams
//
// A word game needs to know which words in its dictionary can be made from the same tiles. Return the
// words of `strs` in groups of anagrams.
//
// 1. Two words are anagrams if they contain the same letters the same number of times.
// 2. Keep duplicates. The groups, and the words within each group, may be in any order.
// 3. There are 1 to 60,000 words, each with 0 to 100 letters from `a` to `z`.
// 4. The time per word must not grow in proportion to the number of groups.
//
// Example: `groupAnagrams([]string{"stop", "cat", "pots"})` returns `[["stop", "pots"], ["cat"]]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time
// per word with 48,000 groups is compared with that for a few hundred.

package anagrams

func groupAnagrams(strs []string) [][]string {
	panic("step 1: group the words by a key that anagrams share")
}
