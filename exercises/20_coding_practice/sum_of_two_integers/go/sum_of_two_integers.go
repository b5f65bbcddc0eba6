// # Sum of Two Integers
//
// You are emulating a processor that has logic gates but no adder. Return the sum of `a` and `b`
// using bitwise operators.
//
// 1. Both numbers are between -1,000 and 1,000. Go stores a negative `int` in two's complement.
// 2. Don't add or subtract with `+`, `-`, `+=`, `-=`, `++`, `--` or a library function such as
//    `bits.Add`. Expressions of literals, such as `-1` and `1<<32 - 1`, are fine, and so is a loop
//    counter, as in `for i := 0; i < 64; i++`.
//
// Example: `getSum(5, 7)` returns 12. In binary, 0101 plus 0111 is 1100.
//
// How it's tested: examples and random pairs are checked against `+`, and your source code is checked
// for rule 2.

package adder

func getSum(a int, b int) int {
	panic("step 1: separate the sum bits from the carries")
}
