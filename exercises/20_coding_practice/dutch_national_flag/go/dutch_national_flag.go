// # Sort Colors (Dutch National Flag Problem)
//
// A monitor labels each response time as below (0), at (1) or above (2) a target. Sort the labels in
// `nums` in ascending order.
//
// 1. Modify `nums` in place.
// 2. There are 1 to 300,000 values, and each is 0, 1 or 2.
// 3. Don't use the package `sort`, or the sorting functions of `slices`.
// 4. Use O(n) time. Aim for a single pass with O(1) extra space.
//
// Example: `sortColors` turns `[2, 0, 1, 0]` into `[0, 0, 1, 2]`.
//
// How it's tested: every slice of up to six values is checked, and so are longer random ones. The time
// for 256,000 values is compared with the time for a short slice. For rule 3, a test reads your source
// code.

package colors

func sortColors(nums []int) {
	panic("step 1: swap the 0s to the front and the 2s to the back")
}
