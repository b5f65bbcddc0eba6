// # Pow(x, n)
//
// Compound growth over many periods raises a number to a huge power. Return `x` to the power of `n`.
//
// 1. `x` is between -100 and 100, exclusive, and `n` is any signed 32-bit integer.
// 2. If `n` is 0, return 1. If `n` is negative, return the reciprocal of `x` to the power of `-n`.
// 3. `x` is 0 only if `n` is positive, and the result is between -10,000 and 10,000.
// 4. Use O(log n) multiplications. Don't call `math.Pow`, `math.Exp` or their variants.
//
// Example: `myPow(2, 11)` returns 2048, and `myPow(2, -3)` returns 0.125.
//
// How it's tested: examples and random inputs must be within 0.00001 of the exact result. The time
// for an exponent of 2^31 - 1 is compared with the time for a small one, and your source code is
// checked for rule 4.

package power

func myPow(x float64, n int) float64 {
	panic("step 1: square repeatedly, and handle one bit of the exponent at a time")
}
