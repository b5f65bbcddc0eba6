// # Basic Calculator III
//
// A configuration file allows integer expressions such as `4*(1024-24)`. Return the value of the
// expression `s`. Parse it yourself, because interviewers rule out packages such as `go/parser`.
//
// 1. `s` is a valid expression of nonnegative integers, the binary operators `+`, `-`, `*` and `/`, and
//    parentheses. It has no spaces and no unary plus or minus.
// 2. `*` and `/` have higher precedence than `+` and `-`. Operators with the same precedence are
//    applied from left to right.
// 3. Division truncates toward zero, so `(1-8)/2` is -3. No divisor is zero, and every intermediate
//    result fits in a 32-bit integer.
// 4. Use O(n) time. `s` has up to 300,000 characters.
//
// Example: `calculate("2+3*(10-4)/4")` returns 6.
//
// How it's tested: the tests cover examples and randomly generated expressions. They also measure how
// the time grows with an expression's length, and with up to 64,000 nested parentheses. Recursion is
// fine.

package calculator

func calculate(s string) int {
	panic("step 1: keep one stack of values and one of operators")
}
