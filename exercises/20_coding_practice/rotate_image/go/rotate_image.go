// # Rotate Image
//
// A camera has to rotate a square photo, but it doesn't have enough memory for a second copy. Rotate
// `matrix` by 90 degrees clockwise, so that the top row becomes the right column.
//
// 1. Modify `matrix` in place.
// 2. Don't build a second matrix, not even a temporary one.
// 3. The matrix has 1 to 500 rows and as many columns. Values are between -1,000 and 1,000.
//
// Example:
//
//	1 2 3        7 4 1
//	4 5 6   ->   8 5 2
//	7 8 9        9 6 3
//
// How it's tested: examples and random matrices are checked against a rotated copy. On a 500 by 500
// matrix, which takes about 2 MiB, you may allocate 64 KiB in total.

package rotation

func rotate(matrix [][]int) {
	panic("step 1: move the pixels by swapping them")
}
