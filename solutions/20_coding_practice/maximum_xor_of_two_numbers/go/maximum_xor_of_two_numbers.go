package xor

const idBits = 31

// A trieNode has a child for each value of the next bit. The root stands for the highest bit.
type trieNode struct {
	children [2]*trieNode
}

func findMaximumXOR(nums []int) int {
	root := &trieNode{}
	best := 0
	for _, id := range nums {
		// Inserting first means that the trie is never empty.
		insert(root, id)
		best = max(best, largestDistance(root, id))
	}
	return best
}

func insert(node *trieNode, id int) {
	for shift := idBits - 1; shift >= 0; shift-- {
		bit := (id >> shift) & 1
		if node.children[bit] == nil {
			node.children[bit] = &trieNode{}
		}
		node = node.children[bit]
	}
}

// largestDistance returns the largest XOR of id with any ID in the trie.
func largestDistance(node *trieNode, id int) int {
	distance := 0
	for shift := idBits - 1; shift >= 0; shift-- {
		bit := (id >> shift) & 1
		// The opposite bit here is worth more than all lower bits together.
		if opposite := node.children[1-bit]; opposite != nil {
			distance |= 1 << shift
			node = opposite
		} else {
			node = node.children[bit]
		}
	}
	return distance
}
