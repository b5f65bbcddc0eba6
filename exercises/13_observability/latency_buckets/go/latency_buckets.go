// # Cumulative histogram buckets for latency
//
// A service can't store the duration of every request, so it keeps a few counts instead: how many requests
// took at most 0.1 seconds, how many took at most 0.5, and so on. These counts are the cumulative buckets
// of a histogram.
//
// Implement `Buckets`. The bounds are finite and strictly increasing. The values in `seconds` are in no
// particular order, and none is NaN. Either slice can be empty.
//
// 1. For each bound, the result contains the number of values that are less than or equal to it.
// 2. The result ends with one more number, the total count of values. This is the `+Inf` bucket.
//
// Example: with the bounds 0.1, 0.5 and 1, the values 0.05, 0.1, 0.3, 0.7 and 2 produce `[2, 3, 4, 5]`.
//
// Before you start: how many buckets count the value 0.05?
//
// How it's tested: the tests use examples, values at and next to a bound, and random values.

package histogram

func Buckets(bounds, seconds []float64) []int {
	panic("step 1: count the values up to each bound, then append the total")
}
