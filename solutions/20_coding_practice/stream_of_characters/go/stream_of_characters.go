package stream

import "slices"

type trieNode struct {
	children [26]*trieNode
	isWord   bool
}

type StreamChecker struct {
	// root holds the words backward, because a match always ends at the newest letter.
	root    *trieNode
	longest int
	// recent is the end of the stream, up to the length of the longest word.
	recent []byte
}

func Constructor(words []string) StreamChecker {
	checker := StreamChecker{root: &trieNode{}}
	for _, word := range words {
		node := checker.root
		for _, letter := range slices.Backward([]byte(word)) {
			if node.children[letter-'a'] == nil {
				node.children[letter-'a'] = &trieNode{}
			}
			node = node.children[letter-'a']
		}
		node.isWord = true
		checker.longest = max(checker.longest, len(word))
	}
	return checker
}

func (c *StreamChecker) Query(letter byte) bool {
	c.recent = append(c.recent, letter)
	if len(c.recent) > c.longest {
		c.recent = c.recent[1:] // The dropped letters are freed when append moves to a new array.
	}

	node := c.root
	for _, previous := range slices.Backward(c.recent) {
		node = node.children[previous-'a']
		if node == nil {
			return false
		}
		if node.isWord {
			return true
		}
	}
	return false
}
