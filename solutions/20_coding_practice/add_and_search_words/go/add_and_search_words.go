package dictionary

type trieNode struct {
	children [26]*trieNode
	isWord   bool
}

type WordDictionary struct {
	root *trieNode
}

func Constructor() WordDictionary {
	return WordDictionary{root: &trieNode{}}
}

func (d *WordDictionary) AddWord(word string) {
	node := d.root
	for _, letter := range word {
		if node.children[letter-'a'] == nil {
			node.children[letter-'a'] = &trieNode{}
		}
		node = node.children[letter-'a']
	}
	node.isWord = true
}

func (d *WordDictionary) Search(word string) bool {
	return matches(d.root, word)
}

// matches reports whether the pattern leads from node to the end of a word.
func matches(node *trieNode, pattern string) bool {
	if node == nil {
		return false
	}
	if pattern == "" {
		return node.isWord
	}

	symbol, rest := pattern[0], pattern[1:]
	if symbol != '.' {
		return matches(node.children[symbol-'a'], rest)
	}

	// One child may be a dead end, so a dot has to try them all.
	for _, child := range node.children {
		if matches(child, rest) {
			return true
		}
	}
	return false
}
