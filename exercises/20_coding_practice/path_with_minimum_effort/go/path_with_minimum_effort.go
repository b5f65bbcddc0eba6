// # Path With Minimum Effort
//
// A delivery robot has to cross hilly terrain, and the steepest step on its route determines which
// motor it needs. Return the minimum effort over all paths.
//
// 1. A path leads from the top left cell to the bottom right cell. Each step goes up, down, left or
//    right.
// 2. The effort of a path is the largest absolute height difference of any single step. A path without
//    steps has an effort of 0.
// 3. The grid is rectangular, with 1 to 200 rows and 1 to 200 columns. Heights are from 1 to 10^6.
// 4. Use close to linear time in the number of cells. A logarithmic factor is fine.
//
// Example: `[[4, 5, 9], [6, 1, 1], [7, 5, 3]]` returns 2, for the path 4, 6, 7, 5, 3.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Rough
// terrain and a winding valley of about 36,000 cells are timed against small grids.

package effort

func minimumEffortPath(heights [][]int) int {
	panic("step 1: visit the cells in order of the effort needed to reach them")
}
