package codec

import (
	"strconv"
	"strings"
)

// emptyTree is the token for a missing child. With it, a pre-order traversal determines the shape.
const emptyTree = "#"

type Codec struct{}

func Constructor() Codec {
	return Codec{}
}

func (c *Codec) serialize(root *TreeNode) string {
	var tokens []string
	var write func(node *TreeNode)
	write = func(node *TreeNode) {
		if node == nil {
			tokens = append(tokens, emptyTree)
			return
		}
		tokens = append(tokens, strconv.Itoa(node.Val))
		write(node.Left)
		write(node.Right)
	}

	write(root)
	return strings.Join(tokens, " ")
}

func (c *Codec) deserialize(data string) *TreeNode {
	tokens := strings.Fields(data)

	// All calls share tokens, so the right subtree starts where the left one has ended.
	var read func() *TreeNode
	read = func() *TreeNode {
		token := tokens[0]
		tokens = tokens[1:]
		if token == emptyTree {
			return nil
		}

		value, _ := strconv.Atoi(token) // The data comes from serialize, so this can't fail.
		node := &TreeNode{Val: value}
		node.Left = read()
		node.Right = read()
		return node
	}

	return read()
}
