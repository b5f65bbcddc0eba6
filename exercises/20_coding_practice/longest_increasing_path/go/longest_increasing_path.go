// # Longest Increasing Path in a Matrix
//
// A trail planner looks for the longest hike that goes uphill at every step. Given a `matrix` of
// heights, return the number of cells on the longest such path.
//
// 1. A path may start in any cell. Each step goes up, down, left or right. It can't be diagonal or
//    wrap around an edge.
// 2. Each cell on the path must be strictly higher than the previous one.
// 3. There are 1 to 256 rows and 1 to 256 columns. Heights are between 0 and 2^31 - 1.
// 4. Take close to linear time in the number of cells. A logarithmic factor is fine.
//
// Example: `[[5, 8, 7], [5, 3, 4], [6, 1, 4]]` returns 5, for the path 1, 3, 4, 7, 8.
//
// How it's tested: examples and random matrices are checked against a brute-force solution. An even
// slope has too many paths to try them all. A path that winds through about 64,000 cells is timed
// against shorter ones.

package uphill

func longestIncreasingPath(matrix [][]int) int {
	panic("step 1: find the longest path from each cell, and remember it")
}
