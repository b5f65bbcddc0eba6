// # An HDR latency histogram and coordinated omission
//
// Twenty load generators measure millions of response times. You want percentiles across all of them,
// without storing the individual values. Implement a high dynamic range (HDR) histogram, which is accurate
// to 1% at every scale. Values range from 0 to 24 hours, in nanoseconds.
//
// 1. `Record` adds a value, and `Count` returns the number of values, which can reach a trillion.
// 2. `Percentile` takes thousandths, from 0 to 1,000, so p99 is 990. The true percentile of n sorted
//    values is the one at rank n * thousandths / 1000, rounded up and at least 1.
// 3. If the true percentile is v, the result is from v to `v + v/100`, inclusive.
// 4. The result never exceeds the largest recorded value.
// 5. If there are no values, `ok` is false.
// 6. After `Merge(other)`, all results are the same as if the other histogram's values had been recorded
//    in this one.
// 7. The two histograms stay independent, and `other` doesn't change.
// 8. `RecordCorrected` records the value, and also the value minus 1, 2, 3, ... times `interval`, as long
//    as the result is at least `interval`. With an interval of 0, it records nothing extra.
// 9. A histogram uses at most 1 MiB, however many values are recorded or merged.
//
// Example: a true p99 of 5,000 ns may be reported as anything from 5,000 to 5,050 ns.
// `RecordCorrected(35, 10)` records 35, 25 and 15. The extra values stand for the requests that a stalled
// load generator failed to send, an error known as coordinated omission.
//
// How it's tested: the tests compare your results with sorted slices, check values around every power of
// two, and simulate a server that stalls. They also measure the live heap after 300,000 values.

package hdr

import "time"

// A Histogram is used by one goroutine.
type Histogram struct {
	// Add your fields here.
}

func New() *Histogram {
	panic("step 1: set up the counters")
}

func (h *Histogram) Record(value time.Duration) {
	panic("step 2: find the value's bucket and count it")
}

func (h *Histogram) Count() int64 {
	panic("step 3: return the number of values")
}

func (h *Histogram) Percentile(thousandths int) (value time.Duration, ok bool) {
	panic("step 4: add up the buckets until you reach the rank")
}

// Merge adds the values of a different histogram.
func (h *Histogram) Merge(other *Histogram) {
	panic("step 5: add the other histogram's counts")
}

// RecordCorrected takes the expected time between two requests, which is never negative.
func (h *Histogram) RecordCorrected(value, interval time.Duration) {
	panic("step 6: backfill the requests that were never sent")
}
