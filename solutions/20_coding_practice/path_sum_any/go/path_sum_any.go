package pathsum

func pathSum(root *TreeNode, targetSum int) int {
	// prefixes counts the prefix sums above the current node.
	prefixes := map[int]int{0: 1}
	var count func(node *TreeNode, sum int) int
	count = func(node *TreeNode, sum int) int {
		if node == nil {
			return 0
		}
		sum += node.Val
		paths := prefixes[sum-targetSum]
		prefixes[sum]++
		paths += count(node.Left, sum) + count(node.Right, sum)
		prefixes[sum]--
		return paths
	}
	return count(root, 0)
}
