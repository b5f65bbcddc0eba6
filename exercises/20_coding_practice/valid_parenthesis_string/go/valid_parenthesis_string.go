// # Valid Parenthesis String
//
// A scanner reads parentheses from a printed page and writes `*` for every mark that it can't
// identify. Return whether the original could have been balanced.
//
// 1. A string is balanced if every `(` is closed by a later `)` and every `)` closes an earlier `(`.
//    The empty string is balanced.
// 2. Each `*` independently stands for `(`, `)` or nothing.
// 3. `s` has 1 to 200,000 characters, each of which is `(`, `)` or `*`. Use O(n) time.
//
// Example: `"((*)"` and `"*)*"` can be balanced, but `"*("` can't.
//
// How it's tested: examples, all short strings and random ones are checked against a brute-force
// solution. The time for 200,000 characters is compared with the time for a short string.

package parentheses

func checkValidString(s string) bool {
	panic("step 1: track the fewest and the most parentheses that could be open")
}
