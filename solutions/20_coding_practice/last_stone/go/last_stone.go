package stones

import "container/heap"

func lastStoneWeight(stones []int) int {
	pile := maxHeap(stones)
	heap.Init(&pile)
	for len(pile) > 1 {
		first, second := heap.Pop(&pile).(int), heap.Pop(&pile).(int)
		if first != second {
			heap.Push(&pile, first-second)
		}
	}
	if len(pile) == 0 {
		return 0
	}
	return pile[0]
}

// maxHeap implements heap.Interface.
type maxHeap []int

func (h maxHeap) Len() int           { return len(h) }
func (h maxHeap) Less(i, j int) bool { return h[i] > h[j] }
func (h maxHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *maxHeap) Push(x any)        { *h = append(*h, x.(int)) }

func (h *maxHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
