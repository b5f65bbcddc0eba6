// # Maximal Square
//
// A data center floor plan marks each tile as free or occupied. Return the area of the largest square
// in `matrix` that contains only free tiles.
//
// 1. The cells are the bytes `'1'` (free) and `'0'` (occupied). If no tile is free, return 0.
// 2. The matrix is rectangular, with 1 to 2,000 rows and 1 to 2,000 columns.
// 3. Take O(1) time per cell. Keep intermediate results in slices, because a map is too slow for this
//    many cells.
//
// Example: the rows 0111, 1111 and 1101 return 4, the area of a 2 by 2 square.
//
// How it's tested: examples and random matrices are checked against a brute-force solution. The
// time per cell on a matrix of up to 2,000 by 2,000 is compared with that on a small one.

package square

func maximalSquare(matrix [][]byte) int {
	panic("step 1: find the largest square that ends at each cell")
}
