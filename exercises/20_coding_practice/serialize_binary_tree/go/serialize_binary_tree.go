// # Serialize and Deserialize Binary Tree
//
// A service caches decision trees as strings. Design a format, and implement both methods of `Codec`.
//
// 1. `serialize` returns a string, and `deserialize` turns that string into a new tree with the same
//    shape and values.
// 2. The string must contain everything, because another `Codec` reads it after the original tree has
//    changed. A `Codec` may be used for several trees.
// 3. The tree has 0 to 100,000 nodes, with values between -1,000 and 1,000 that may repeat.
// 4. Use O(n) time in both methods, whatever the shape of the tree. Concatenating strings with `+`
//    copies them, which is too slow in a loop or a deep recursion.
//
// Example: `[5, 5]` and `[5, nil, 5]` are different trees, so they need different strings. Trees are
// shown in level order, with `nil` for a missing child.
//
// How it's tested: examples and random trees must survive a round trip. The tests also measure how a
// round trip's time grows, for deep and wide trees of up to 32,000 nodes. Recursion is fine.

package codec

// provided.go declares this type:
//
//	type TreeNode struct {
//		Val   int
//		Left  *TreeNode
//		Right *TreeNode
//	}

type Codec struct{}

func Constructor() Codec {
	return Codec{}
}

func (c *Codec) serialize(root *TreeNode) string {
	panic("step 1: write the values, and mark the empty subtrees")
}

func (c *Codec) deserialize(data string) *TreeNode {
	panic("step 2: read the tokens in the same order")
}
