package mapsum

type trieNode struct {
	children [26]*trieNode
	// total is the sum of the values of all keys at or below this node.
	total int
}

type MapSum struct {
	root   *trieNode
	values map[string]int
}

func Constructor() MapSum {
	return MapSum{root: &trieNode{}, values: map[string]int{}}
}

func (m *MapSum) Insert(key string, val int) {
	// The totals already include the old value, which is 0 for a new key.
	change := val - m.values[key]
	m.values[key] = val

	node := m.root
	for _, letter := range key {
		if node.children[letter-'a'] == nil {
			node.children[letter-'a'] = &trieNode{}
		}
		node = node.children[letter-'a']
		node.total += change
	}
}

func (m *MapSum) Sum(prefix string) int {
	node := m.root
	for _, letter := range prefix {
		node = node.children[letter-'a']
		if node == nil {
			return 0
		}
	}
	return node.total
}
