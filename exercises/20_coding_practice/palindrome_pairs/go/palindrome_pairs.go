// # Palindrome Pairs
//
// A word puzzle asks for two words that form a palindrome when they are joined. Return all pairs of
// indices `[i, j]` for which `words[i] + words[j]` reads the same in both directions.
//
// 1. The two indices must be different. `[i, j]` and `[j, i]` are different pairs.
// 2. List each pair once. The pairs may be in any order.
// 3. There are 1 to 40,000 distinct words of 0 to 300 lowercase letters, so one word may be empty.
// 4. There are many short words, so don't try all pairs. Aim for time that is linear in the number of
//    words.
//
// Example: `["top", "pot", "race", "car", "spot"]` has the pairs `[0, 1]`, `[1, 0]`, `[0, 4]` and
// `[2, 3]`.
//
// How it's tested: examples and random words are checked against a brute-force solution. The time for
// up to 32,000 short words is compared with the time for a few hundred.

package pairs

func palindromePairs(words []string) [][]int {
	panic("step 1: look up the partner that each split of a word needs")
}
