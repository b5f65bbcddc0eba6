package merge

import "container/heap"

func mergeKLists(lists []*ListNode) *ListNode {
	var heads nodeHeap
	for _, head := range lists {
		if head != nil {
			heap.Push(&heads, head)
		}
	}
	var dummy ListNode
	for tail := &dummy; len(heads) > 0; {
		smallest := heap.Pop(&heads).(*ListNode)
		if smallest.Next != nil {
			heap.Push(&heads, smallest.Next)
		}
		tail.Next = smallest
		tail = smallest
	}
	return dummy.Next
}

// nodeHeap is a min-heap, ordered by value.
type nodeHeap []*ListNode

func (h nodeHeap) Len() int           { return len(h) }
func (h nodeHeap) Less(i, j int) bool { return h[i].Val < h[j].Val }
func (h nodeHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *nodeHeap) Push(x any)        { *h = append(*h, x.(*ListNode)) }

func (h *nodeHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
