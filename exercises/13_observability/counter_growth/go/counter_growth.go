// # Counter increase with counter resets
//
// A request counter read 130 a minute ago, and now it reads 40. The service didn't handle -90 requests. It
// restarted and began counting from 0 again.
//
// Implement `Growth`, which takes the samples of a counter, oldest first, and returns its increase. All
// samples are finite and non-negative.
//
// 1. Return the smallest amount that the service can have counted between the first sample and the last.
// 2. A counter only goes up, except that a restart resets it to 0. The service can restart between any two
//    samples.
// 3. With fewer than two samples there is nothing to measure, so `ok` is false.
//
// Example: for the samples 130, 160, 10, 40, the increase is 70.
//
// Before you start: in the example, how could the service have handled more than 70 requests?
//
// How it's tested: the tests use examples, and compare random counters with a model.

package counter

// Growth returns a counter's increase, allowing for counter resets.
func Growth(samples []float64) (increase float64, ok bool) {
	panic("step 1: find the increase that the samples prove")
}
