// # Merge k Sorted Lists
//
// Each of many workers returns its events as a linked list in ascending order. Merge `lists` into one
// sorted linked list, and return its head.
//
// 1. Any list may be empty (`nil`), and there may be no lists at all. If there are no nodes, return
//    `nil`.
// 2. There are up to 60,000 lists with up to 120,000 nodes in total. The values are between -10,000
//    and 10,000, and they may repeat.
// 3. Aim for O(n log k) time for n nodes in k lists, by relinking the existing nodes. O(n k) is too
//    slow.
//
// Example: merging `1 -> 5`, `2 -> 3` and `4` gives `1 -> 2 -> 3 -> 4 -> 5`.
//
// How it's tested: examples and random lists are checked by sorting. The time to merge up to 60,000
// short lists is compared with the time for a few hundred.

package merge

// provided.go declares this type:
//
//	type ListNode struct {
//		Val  int
//		Next *ListNode
//	}

func mergeKLists(lists []*ListNode) *ListNode {
	panic("step 1: keep the head of each list in a heap")
}
