// # Word Search II
//
// A word game shows players all the `words` that they could have found on a `board` of letters. Return
// those words, each once and in any order.
//
// 1. A word may start in any cell. Each subsequent letter must be directly above, below, left or right
//    of the previous one, without wrapping around an edge.
// 2. A word can't use a cell twice, but different words may share cells.
// 3. The board has 1 to 12 rows and 1 to 12 columns. There are 1 to 30,000 distinct words of 1 to 22
//    lowercase letters, and one may be a prefix of another.
// 4. There may be thousands of similar words, so a separate search for each one is too slow.
//
// Example: of "tea", "team", "mat" and "meet", the board with the rows "tex" and "oam" contains "tea"
// and "team".
//
// How it's tested: examples and random boards are checked against a brute-force solution. With 4,096
// similar words, a separate search for each one times out.

package wordsearch

func findWords(board [][]byte, words []string) []string {
	panic("step 1: search the board once, guided by the prefixes of the words")
}
