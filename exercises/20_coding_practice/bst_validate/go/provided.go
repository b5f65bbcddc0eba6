package validate

import kitnodes "kit/nodes"

// TreeNode can be printed with fmt.Println.
type TreeNode = kitnodes.TreeNode

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(root *TreeNode) bool = isValidBST
