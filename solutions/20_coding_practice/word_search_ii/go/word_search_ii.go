package wordsearch

// onPath replaces the letters of the current path.
const onPath = '#'

type trieNode struct {
	children [26]*trieNode
	// word is the word that ends here. It is empty if there is none, or if it has been found.
	word string
}

func (node *trieNode) insert(word string) {
	for _, letter := range word {
		if node.children[letter-'a'] == nil {
			node.children[letter-'a'] = &trieNode{}
		}
		node = node.children[letter-'a']
	}
	node.word = word
}

func findWords(board [][]byte, words []string) []string {
	root := &trieNode{}
	for _, word := range words {
		root.insert(word)
	}

	// search extends the path that has led to parent with one more cell.
	var found []string
	var search func(row, col int, parent *trieNode)
	search = func(row, col int, parent *trieNode) {
		if row < 0 || row >= len(board) || col < 0 || col >= len(board[0]) {
			return
		}
		letter := board[row][col]
		if letter == onPath || parent.children[letter-'a'] == nil {
			return
		}

		node := parent.children[letter-'a']
		if node.word != "" {
			found = append(found, node.word)
			node.word = "" // Another path may spell the same word.
		}

		board[row][col] = onPath
		search(row-1, col, node)
		search(row+1, col, node)
		search(row, col-1, node)
		search(row, col+1, node)
		board[row][col] = letter
	}

	for row := range board {
		for col := range board[row] {
			search(row, col, root)
		}
	}
	return found
}
