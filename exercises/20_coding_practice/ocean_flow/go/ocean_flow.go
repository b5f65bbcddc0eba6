// # Pacific Atlantic Water Flow
//
// The Pacific borders the top and left edges of a map, and the Atlantic borders the bottom and right
// edges. Return the cells from which rainwater can reach both oceans.
//
// 1. Water flows to any cell that shares a side and has the same or a lower height. From a cell on an
//    edge of the map, it flows into the ocean on that edge.
// 2. Return each cell once, as `[row, column]`. The cells may be in any order.
// 3. The map is rectangular, with 1 to 300 rows and 1 to 300 columns. Heights are between 0 and 10^5.
// 4. Use O(n) time for n cells.
//
// Example: `[[1, 2], [4, 3]]` returns `[[0, 1], [1, 0], [1, 1]]`. From the 1, water reaches only the
// Pacific.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. On maps
// of up to 90,000 cells, the time per cell must stay about the same. Recursion is fine.

package oceans

func pacificAtlantic(heights [][]int) [][]int {
	panic("step 1: search uphill from each ocean")
}
