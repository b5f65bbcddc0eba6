package wordsearch

// onPath replaces the letters of the current path. No word contains it, so those cells never match.
const onPath = '#'

func exist(board [][]byte, word string) bool {
	for row := range board {
		for col := range board[row] {
			if trace(board, row, col, word) {
				return true
			}
		}
	}
	return false
}

// trace reports whether a path that starts in this cell spells word.
func trace(board [][]byte, row, col int, word string) bool {
	if word == "" {
		return true
	}
	if row < 0 || row >= len(board) || col < 0 || col >= len(board[0]) {
		return false
	}
	letter := board[row][col]
	if letter != word[0] {
		return false
	}

	board[row][col] = onPath
	rest := word[1:]
	found := trace(board, row-1, col, rest) || trace(board, row+1, col, rest) ||
		trace(board, row, col-1, rest) || trace(board, row, col+1, rest)
	board[row][col] = letter // A different path may need this cell.
	return found
}
