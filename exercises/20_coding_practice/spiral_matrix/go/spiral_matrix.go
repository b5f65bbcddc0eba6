// # Spiral Matrix
//
// A scanner reads a rectangular sensor from the outer edge toward the center. Return the cells of
// `matrix` in that order.
//
// 1. Start at the top left corner and go clockwise: along the top row, down the right column, back
//    along the bottom row and up the left column. Then continue with the cells inside.
// 2. Every cell appears exactly once.
// 3. There are 1 to 10 rows and 1 to 10 columns. Values are between -100 and 100, and may repeat.
// 4. Aim for O(1) time per cell.
//
// Example:
//
//	1  2  3  4
//	5  6  7  8    ->    [1, 2, 3, 4, 8, 12, 11, 10, 9, 5, 6, 7]
//	9 10 11 12
//
// How it's tested: examples and a random matrix of every shape are checked against a simple model.

package spiral

func spiralOrder(matrix [][]int) []int {
	panic("step 1: read one side at a time, and shrink the remaining rectangle")
}
