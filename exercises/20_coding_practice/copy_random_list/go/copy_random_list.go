// # Copy List with Random Pointer
//
// A workflow is a linked list of steps. Besides `Next`, each step has a `Random` pointer to the step
// to jump to on failure. Make a deep copy of the list, and return its head.
//
// 1. Each node gets exactly one new node with the same value. No pointer in the copy may lead to an
//    original node.
// 2. `Random` is `nil` or points to any node of the list, including the node itself. In the copy, it
//    must point to the corresponding new node.
// 3. The original list must be unchanged when you return.
// 4. The list has 0 to 100,000 nodes, and values may repeat. Use O(n) time.
//
// Example: the tests show a node as its value and the index that `Random` points to, with -1 for
// `nil`. In `[[7, 1], [7, -1]]`, the first node points to the second, so the first copy must point to
// the second copy.
//
// How it's tested: the tests check your copies of examples and random lists. The time for up to 64,000
// nodes is compared with the time for a short list. Recursion is fine.

package randomlist

// provided.go declares this type:
//
//	type Node struct {
//		Val    int
//		Next   *Node
//		Random *Node
//	}

func copyRandomList(head *Node) *Node {
	panic("step 1: create all the copies, then translate the pointers")
}
