package iterator

import kitnodes "kit/nodes"

// TreeNode can be printed with fmt.Println.
type TreeNode = kitnodes.TreeNode
