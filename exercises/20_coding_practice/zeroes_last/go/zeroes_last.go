// # Move Zeroes
//
// Deleted records in an array have been overwritten with 0. Compact `nums` by moving all the zeros to
// the end.
//
// 1. The other values keep their relative order.
// 2. Modify `nums` in place.
// 3. There are 1 to 500,000 values, each a signed 32-bit integer. Use O(n) time, and aim for O(1)
//    space.
//
// Example: `[0, 5, 0, 0, 3, 8]` becomes `[5, 3, 8, 0, 0, 0]`.
//
// How it's tested: examples and random slices are compared with a filtered copy. The time for
// 256,000 values is compared with the time for a thousand.

package zeroes

func moveZeroes(nums []int) {
	panic("step 1: use a read pointer and a write pointer")
}
