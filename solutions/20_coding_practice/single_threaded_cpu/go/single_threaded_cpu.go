package cpu

import (
	"cmp"
	"container/heap"
	"slices"
)

func getOrder(tasks [][]int) []int {
	upcoming := make([]job, len(tasks))
	for i, task := range tasks {
		upcoming[i] = job{index: i, arrival: task[0], duration: task[1]}
	}
	slices.SortFunc(upcoming, func(a, b job) int { return cmp.Compare(a.arrival, b.arrival) })

	var order []int
	var waiting shortestFirst
	now := 0
	for len(order) < len(tasks) {
		if len(waiting) == 0 {
			// Skip the idle time in one step. The next job may also have arrived during the last one.
			now = max(now, upcoming[0].arrival)
		}
		for len(upcoming) > 0 && upcoming[0].arrival <= now {
			heap.Push(&waiting, upcoming[0])
			upcoming = upcoming[1:]
		}

		next := heap.Pop(&waiting).(job)
		order = append(order, next.index)
		now += next.duration
	}
	return order
}

type job struct {
	index, arrival, duration int
}

// shortestFirst is a heap whose top is the next job to run.
type shortestFirst []job

func (h shortestFirst) Less(i, j int) bool {
	if h[i].duration != h[j].duration {
		return h[i].duration < h[j].duration
	}
	return h[i].index < h[j].index
}

func (h shortestFirst) Len() int      { return len(h) }
func (h shortestFirst) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *shortestFirst) Push(x any)   { *h = append(*h, x.(job)) }

func (h *shortestFirst) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
