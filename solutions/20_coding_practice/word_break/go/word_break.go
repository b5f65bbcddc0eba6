package wordbreak

func wordBreak(s string, wordDict []string) bool {
	root := &trie{}
	for _, word := range wordDict {
		root.insert(word)
	}
	// reachable[i] is true if s[:i] can be split.
	reachable := make([]bool, len(s)+1)
	reachable[0] = true
	for start := range len(s) {
		if !reachable[start] {
			continue
		}
		node := root
		for i := start; i < len(s); i++ {
			if node = node.children[s[i]-'a']; node == nil {
				break
			}
			if node.isWord {
				reachable[i+1] = true
			}
		}
	}
	return reachable[len(s)]
}

type trie struct {
	children [26]*trie
	isWord   bool
}

func (t *trie) insert(word string) {
	node := t
	for _, letter := range word {
		if node.children[letter-'a'] == nil {
			node.children[letter-'a'] = &trie{}
		}
		node = node.children[letter-'a']
	}
	node.isWord = true
}
