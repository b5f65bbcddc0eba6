// # Find the first out-of-order timestamp in an array
//
// A server writes one timestamped log line per request. One night the system clock is adjusted, and
// the timestamps jump backward. Implement `FirstStepBack` to find where that happened.
//
// 1. A timestamp is out of order if it is less than the one immediately before it.
// 2. Return the index of the first out-of-order timestamp, counting from 0.
// 3. If there isn't one, return -1. That includes an empty slice.
// 4. Go through the slice once, without changing it.
//
// Example: for these timestamps, the result is 3.
//
// ```text
// index       0   1   2   3   4   5
// timestamp  10  12  12  11  15  14
// ```
//
// The 11 is less than the 12 before it. The 14 is also out of order, but it isn't the first.
//
// To get started, replace the `panic` line below with your code and save the file. If a test fails,
// you'll see its input, the expected result and yours. If you get stuck, run `backlings hint`.
//
// How it's tested: there are examples for each rule, short random logs, and a log of a million
// lines.

package timestamps

// FirstStepBack returns the index of the first out-of-order timestamp, or -1 if there is none.
func FirstStepBack(times []int64) int {
	panic("step 1: compare each timestamp with the one before it")
}
