package median

import "container/heap"

type MedianFinder struct {
	// lower holds negated values, so its top is the largest. It has the extra value if there is one.
	lower, upper minHeap
}

func Constructor() MedianFinder {
	return MedianFinder{}
}

func (m *MedianFinder) AddNum(num int) {
	if len(m.lower) == 0 || num <= -m.lower[0] {
		heap.Push(&m.lower, -num)
	} else {
		heap.Push(&m.upper, num)
	}
	switch {
	case len(m.lower) > len(m.upper)+1:
		heap.Push(&m.upper, -heap.Pop(&m.lower).(int))
	case len(m.upper) > len(m.lower):
		heap.Push(&m.lower, -heap.Pop(&m.upper).(int))
	}
}

func (m *MedianFinder) FindMedian() float64 {
	middle := -m.lower[0]
	if len(m.lower) > len(m.upper) {
		return float64(middle)
	}
	return float64(middle+m.upper[0]) / 2
}

type minHeap []int

func (h minHeap) Len() int           { return len(h) }
func (h minHeap) Less(i, j int) bool { return h[i] < h[j] }
func (h minHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *minHeap) Push(x any)        { *h = append(*h, x.(int)) }

func (h *minHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
