// # Rotting Oranges
//
// Some of the oranges in a crate are rotten, and the rot spreads from all of them at once. Return the
// number of minutes until no fresh orange is left.
//
// 1. A cell is 0 (empty), 1 (fresh) or 2 (rotten). Every minute, a fresh orange rots if it shares a
//    side with one that was rotten at the start of that minute.
// 2. Return 0 if no orange is fresh to begin with, and -1 if some orange never rots.
// 3. The grid is rectangular, with 1 to 400 rows and 1 to 400 columns. You may modify it.
// 4. Use O(n) time for n cells.
//
// Example: `[[2, 1, 1, 1, 2]]` returns 2, and `[[2, 0, 1]]` returns -1.
//
// How it's tested: examples and random grids are checked against a simulation. The time for grids
// of up to 128,000 cells is compared with the time for small ones.

package oranges

func orangesRotting(grid [][]int) int {
	panic("step 1: run one breadth-first search from all rotten oranges")
}
