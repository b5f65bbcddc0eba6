// # Palindrome Partitioning
//
// A puzzle generator needs every way to split a string into palindromes, which are strings that read
// the same in both directions. Return all such partitions of `s`.
//
// 1. A partition lists nonempty palindromes that form `s` when they are joined in order.
// 2. Each partition appears exactly once. The partitions may be in any order.
// 3. `s` has 1 to 40 lowercase letters.
// 4. A string with few partitions must be fast, even though it can be split in 2^(n - 1) ways.
//
// Example: `partition("noon")` returns `[["n", "o", "o", "n"], ["n", "oo", "n"], ["noon"]]`.
//
// How it's tested: examples and random strings are checked against a brute-force solution. A string of
// 40 letters has few partitions, but too many splits to try within the time limit.

package partitioning

func partition(s string) [][]string {
	panic("step 1: choose a palindromic prefix, then split the rest")
}
