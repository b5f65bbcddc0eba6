package codec

import kitnodes "kit/nodes"

// TreeNode can be printed with fmt.Println.
type TreeNode = kitnodes.TreeNode

// These export your methods to the tests, which are in a package of their own.
var (
	SerializeUnderTest   func(c *Codec, root *TreeNode) string = (*Codec).serialize
	DeserializeUnderTest func(c *Codec, data string) *TreeNode = (*Codec).deserialize
)
