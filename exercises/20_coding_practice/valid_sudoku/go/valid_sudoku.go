// # Valid Sudoku
//
// A Sudoku app checks the board after every move and warns the player about conflicts. Return whether
// `board` is valid. It has 9 rows and 9 columns and is divided into nine boxes of 3 by 3 cells.
//
// 1. Each cell is a byte: a digit from `'1'` to `'9'`, or `'.'` if the cell is empty.
// 2. The board is invalid if a digit appears twice in the same row, column or box.
// 3. Every other board is valid, even if the puzzle can't be completed.
//
// Example: a board with `'5'` at both `board[0][0]` and `board[2][1]` is invalid, because both cells
// are in the top left box.
//
// How it's tested: examples and random boards are checked by comparing every pair of cells. A failure
// shows each row as a string.

package sudoku

func isValidSudoku(board [][]byte) bool {
	panic("step 1: track the digits in each row, column and box")
}
