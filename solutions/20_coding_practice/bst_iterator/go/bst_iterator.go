package iterator

type BSTIterator struct {
	// The node with the next key is on top, above the ancestors that follow it.
	stack []*TreeNode
}

func Constructor(root *TreeNode) BSTIterator {
	var it BSTIterator
	it.pushLeft(root)
	return it
}

func (it *BSTIterator) Next() int {
	node := it.stack[len(it.stack)-1]
	it.stack = it.stack[:len(it.stack)-1]
	it.pushLeft(node.Right)
	return node.Val
}

func (it *BSTIterator) HasNext() bool {
	return len(it.stack) > 0
}

func (it *BSTIterator) pushLeft(node *TreeNode) {
	for ; node != nil; node = node.Left {
		it.stack = append(it.stack, node)
	}
}
