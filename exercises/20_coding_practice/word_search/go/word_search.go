// # Word Search
//
// In a word game, players trace words on a board of letters. Return whether `word` can be traced on
// `board`.
//
// 1. The word may start in any cell. Each subsequent letter must be directly above, below, left or
//    right of the previous one, without wrapping around an edge.
// 2. A word can't use the same cell twice.
// 3. The board has 1 to 6 rows and 1 to 6 columns, and the word has 1 to 36 ASCII letters. Case
//    matters.
// 4. Abandon a path as soon as a letter doesn't match.
//
// Example: this board contains "stone" and "nets", but not "stop" or "tot".
//
//	s t o
//	s e n
//	p x x
//
// How it's tested: examples and random boards are checked against a brute-force solution. Following
// every path to its end times out for a long word on a 6 by 6 board.

package wordsearch

func exist(board [][]byte, word string) bool {
	panic("step 1: extend a matching path from each cell, and undo each step")
}
