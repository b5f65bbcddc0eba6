// # Container With Most Water
//
// Vertical walls stand in a row, one unit apart, and `height` lists their heights. You keep two of
// them, remove the rest, and fill the space between the two with water. Return the largest possible
// area.
//
// 1. The area is the distance between the two walls times the height of the shorter one.
// 2. There are 2 to 256,000 walls with heights between 0 and 10,000.
// 3. Use O(n) time. Trying every pair is too slow.
//
// Example: `maxArea([]int{3, 9, 2, 8, 5})` returns 16, for the walls of heights 9 and 8.
//
// How it's tested: examples and random slices are checked against a brute-force solution. Up to 256,000
// walls in several shapes are timed against a short row.

package container

func maxArea(height []int) int {
	panic("step 1: move two pointers inward from the ends")
}
