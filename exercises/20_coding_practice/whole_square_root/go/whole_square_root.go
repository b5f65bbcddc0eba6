// # Sqrt(x): integer square root
//
// A map server arranges `x` tiles in a square grid and needs the largest possible side length. Return
// the square root of `x`, rounded down.
//
// 1. The result is the largest integer `r` such that `r * r <= x`.
// 2. `x` is between 0 and 2^31 - 1.
// 3. Use O(log x) time. `math.Sqrt` passes, but interviewers ask for the loop, so write it yourself.
//
// Example: the results for 15, 16 and 17 are 3, 4 and 4.
//
// How it's tested: the tests cover small numbers, and large perfect squares and their neighbors.
// They also compare the time for the largest `x` with the time for a small one.

package sqrt

func mySqrt(x int) int {
	panic("step 1: binary search for the largest root that fits")
}
