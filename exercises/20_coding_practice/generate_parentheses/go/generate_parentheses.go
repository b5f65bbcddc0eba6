// # Generate Parentheses
//
// A fuzzer feeds nested expressions to a parser until it finds a crash. Return every balanced string
// with `n` pairs of parentheses, in any order.
//
// 1. A string is balanced if every `(` is matched by a later `)`. List each string exactly once.
// 2. `n` is between 1 and 13.
// 3. Don't generate unbalanced or duplicate strings and filter them out later.
//
// Example: `generateParenthesis(2)` returns `["(())", "()()"]`.
//
// How it's tested: small sizes are checked against a brute-force solution. With 13 pairs, there are
// 742,900 balanced strings among 67 million, so filtering takes too long.

package parentheses

func generateParenthesis(n int) []string {
	panic("step 1: extend only the prefixes that can still be completed")
}
