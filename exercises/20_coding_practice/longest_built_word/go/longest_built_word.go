// # Longest Word in Dictionary
//
// A user types a command one letter at a time, and help text appears whenever the letters so far form
// a command. Return the longest buildable word in `words`.
//
// 1. A word is buildable if every non-empty prefix of it is in `words`.
// 2. Break ties by choosing the first in alphabetical order. If no word is buildable, return `""`.
// 3. There are 1 to 100,000 words of 1 to 30 lowercase letters, in any order. Words may repeat.
// 4. Don't search the whole slice for each prefix. Use O(n log n) time or less for n words.
//
// Example: for `["go", "gold", "g", "gol", "god", "silver"]`, the result is `"gold"`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time
// for about 96,000 words is compared with the time for a few hundred.

package words

func longestWord(words []string) string {
	panic("step 1: collect the buildable words in a set")
}
