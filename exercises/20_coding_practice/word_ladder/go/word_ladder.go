// # Word Ladder
//
// Transform `beginWord` into `endWord` by changing one letter at a time, so that every step produces a
// real word. Return the number of words in the shortest such sequence, counting both ends.
//
// 1. Each step replaces exactly one letter.
// 2. Every word in the sequence except the first must be in `wordList`, including `endWord`. If there
//    is no such sequence, return 0.
// 3. All words have the same length of 1 to 10 letters from `a` to `z`. `beginWord` differs from
//    `endWord`, and `wordList` has 1 to 25,000 distinct words.
// 4. The time must grow linearly with the number of words. Comparing all pairs is too slow.
//
// Example: with `["cot", "cog", "dog"]`, going from `"cat"` to `"dog"` takes 4 words.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// to search 20,000 words is compared with the time for a few dozen.

package ladder

func ladderLength(beginWord string, endWord string, wordList []string) int {
	panic("step 1: run a breadth-first search, generating each word's neighbors")
}
