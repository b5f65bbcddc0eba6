// # Expression Add Operators
//
// A puzzle shows the digits `num` and asks players to insert operators so that the expression
// evaluates to `target`. Return all solutions, each once and in any order.
//
// 1. Between each pair of adjacent digits, insert `+`, `-`, `*` or nothing. Digits with nothing
//    between them form one operand. There is no unary minus.
// 2. Multiplication takes precedence over addition and subtraction.
// 3. An operand can't have a leading zero: `0` is valid, but `05` and `00` are not.
// 4. There are 1 to 10 digits, and `target` fits in an `int32`. Operands and products may not.
// 5. Aim to compute each value while you build the expression, instead of parsing it afterward.
//
// Example: `addOperators("306", 9)` returns `["3+0+6", "3-0+6"]`. `3+06` is not allowed.
//
// How it's tested: examples and random digits are checked against a brute-force solution. The largest
// search is over ten digits.

package operators

func addOperators(num string, target int) []string {
	panic("step 1: choose each operand and its operator, and update the value")
}
