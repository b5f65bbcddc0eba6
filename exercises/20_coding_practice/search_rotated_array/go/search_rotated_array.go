// # Search in Rotated Sorted Array
//
// A ring buffer holds increasing sequence numbers. After it wraps around, the smallest number may be
// anywhere in the underlying array. Return the index of `target` in `nums`, or -1 if it isn't there.
//
// 1. The values are distinct. They were sorted in ascending order, and then some number of them,
//    possibly zero, were moved from the front to the back.
// 2. `nums` has 1 to 1,000,000 values. All values, including `target`, are between -10^9 and 10^9.
// 3. Use O(log n) time.
//
// Example: `search([]int{40, 50, 10, 20, 30}, 20)` returns 3.
//
// How it's tested: every rotation of some small slices is checked against a linear scan. Repeated
// searches of up to 1,000,000 values are timed against searches of a short slice.

package rotated

func search(nums []int, target int) int {
	panic("step 1: decide which half is sorted")
}
