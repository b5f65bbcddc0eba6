// # Partition Labels
//
// A log contains interleaved entries from many transactions, and each letter of `s` identifies the
// transaction of one entry. Split the log into small files without splitting a transaction.
//
// 1. Split `s` into contiguous parts so that all occurrences of a letter are in the same part.
// 2. Make as many parts as possible, and return their lengths in order.
// 3. `s` has 1 to 500,000 letters from `a` to `z`. Use O(n) time.
//
// Example: `"xyxzywvv"` is split into `"xyxzy"`, `"w"` and `"vv"`, so the result is `[5, 1, 2]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Strings of
// up to 500,000 letters are timed against short ones.

package labels

func partitionLabels(s string) []int {
	panic("step 1: extend each part to the last occurrence of its letters")
}
