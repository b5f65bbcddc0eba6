package main

// A deadlineHeap is a min-heap for container/heap. Each entry knows its own position,
// so it can be removed in O(log n) time when its key is overwritten or deleted.
type deadlineHeap []*entry

func (h deadlineHeap) Len() int           { return len(h) }
func (h deadlineHeap) Less(i, j int) bool { return h[i].deadline < h[j].deadline }

func (h deadlineHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index, h[j].index = i, j
}

func (h *deadlineHeap) Push(item any) {
	e := item.(*entry)
	e.index = len(*h)
	*h = append(*h, e)
}

func (h *deadlineHeap) Pop() any {
	last := len(*h) - 1
	e := (*h)[last]
	(*h)[last] = nil // Lets the garbage collector free the entry.
	*h = (*h)[:last]
	return e
}
