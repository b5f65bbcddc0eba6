package rank

type node struct {
	score int
	// atMost counts the scores in this node and its left subtree.
	atMost      int
	left, right *node
}

type StreamRank struct {
	root *node
}

func Constructor() StreamRank {
	return StreamRank{}
}

func (r *StreamRank) Track(x int) {
	r.root = insert(r.root, x)
}

func insert(n *node, x int) *node {
	switch {
	case n == nil:
		return &node{score: x, atMost: 1}
	case x < n.score:
		n.atMost++
		n.left = insert(n.left, x)
	case x > n.score:
		n.right = insert(n.right, x)
	default:
		n.atMost++
	}
	return n
}

func (r *StreamRank) GetRankOfNumber(x int) int {
	rank := 0
	for n := r.root; n != nil; {
		if x < n.score {
			n = n.left
		} else {
			rank += n.atMost
			n = n.right
		}
	}
	return rank
}
