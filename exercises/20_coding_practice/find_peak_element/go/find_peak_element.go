// # Find Peak Element
//
// A tuner needs a frequency at which the signal is stronger than at both neighboring frequencies. Given
// the signal strengths `nums`, return the index of any peak.
//
// 1. A peak is greater than both of its neighbors. The first and last elements only have to be greater
//    than the one neighbor that they have, and a single element is always a peak.
// 2. `nums` has 1 to 1,000,000 values, which are 32-bit integers. Neighboring values are never equal.
// 3. Use O(log n) time.
//
// Example: `findPeakElement([]int{1, 5, 2, 4, 3})` returns 1 or 3.
//
// How it's tested: any peak is accepted, on examples, short slices and random ones. Repeated searches
// of up to 1,000,000 values are timed against searches of a short slice.

package peak

func findPeakElement(nums []int) int {
	panic("step 1: keep the half that must contain a peak")
}
