// # Flood Fill
//
// Flood fill is the algorithm behind the paint bucket tool. Give the region that contains row `sr` and
// column `sc` the new `color`, and return the image.
//
// 1. The region consists of all cells that you can reach by moving up, down, left or right through
//    cells of the starting cell's color. Diagonal neighbors are not connected.
// 2. Change nothing else. The new color may equal the old one.
// 3. The image has 1 to 400 rows and columns, and the starting cell is inside it. Colors are between 0
//    and 65,535.
// 4. Take O(1) time per cell.
//
// Example: filling `[[1, 1, 0], [0, 1, 0], [1, 0, 0]]` with the color 7 from row 0 and column 0
// returns `[[7, 7, 0], [0, 7, 0], [1, 0, 0]]`.
//
// How it's tested: examples and random images are checked against repeated passes over the image.
// The tests also measure how the time grows with the size of an open area and of a winding
// corridor. Recursion is fine.

package fill

func floodFill(image [][]int, sr int, sc int, color int) [][]int {
	panic("step 1: search outward from the starting cell")
}
