// # Trapping Rain Water
//
// Bars stand side by side, and rain fills the gaps between them. Given their heights in `height`,
// return the total amount of water that is trapped.
//
// 1. Each bar has width 1. The water level above a bar is the lower of two heights: the tallest bar to
//    its left and the tallest bar to its right. A bar that reaches this level holds no water.
// 2. Water drains off both ends, so fewer than three bars trap nothing.
// 3. There are 1 to 250,000 bars with heights between 0 and 100,000.
// 4. Use O(n) time. Aim for O(1) extra space.
//
// Example: `trap([]int{3, 0, 2, 0, 4, 1})` returns 7, because the bars hold 0, 3, 1, 3, 0 and 0 units.
//
// How it's tested: examples and random slices are checked against a brute-force solution. Up to
// 128,000 bars in several shapes are timed against a thousand.

package rain

func trap(height []int) int {
	panic("step 1: add up the water above each bar")
}
