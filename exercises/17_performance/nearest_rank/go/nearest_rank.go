// # Latency percentiles: p50, p95 and p99
//
// You have the response times from a load test, in the order in which they were measured. The average
// looks fine. Find out what the slowest requests looked like.
//
// Implement `Percentile`, where `percent` is from 0 to 100.
//
// 1. The result is the smallest of the values such that at least `percent` percent of all values are less
//    than or equal to it.
// 2. For 0 percent, the result is the minimum.
// 3. If there are no values, `ok` is false.
// 4. Don't modify the caller's slice.
//
// Example: for 1, 1, 1, 1, 1, 50, 40, 30, 20 and 10 ms, p50 is 1 ms, p51 is 10 ms, and p95 is 50 ms.
//
// Before you start: 95 percent of ten values is nine and a half. Are nine enough?
//
// How it's tested: the tests check every percentage on 100 values, and compare random inputs with a model.

package percentile

import "time"

func Percentile(values []time.Duration, percent int) (latency time.Duration, ok bool) {
	panic("step 1: sort a copy, and compute the rank")
}
