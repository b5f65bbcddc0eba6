package delay

import "container/heap"

func networkDelayTime(times [][]int, n int, k int) int {
	type link struct{ target, delay int }
	links := make([][]link, n+1)
	for _, t := range times {
		links[t[0]] = append(links[t[0]], link{t[1], t[2]})
	}
	reached, remaining := make([]bool, n+1), n
	pending := &arrivals{{time: 0, host: k}}
	for pending.Len() > 0 {
		first := heap.Pop(pending).(arrival)
		if reached[first.host] {
			continue
		}
		reached[first.host] = true
		remaining--
		if remaining == 0 {
			return first.time
		}
		for _, l := range links[first.host] {
			heap.Push(pending, arrival{first.time + l.delay, l.target})
		}
	}
	return -1
}

type arrival struct{ time, host int }

// arrivals is a min-heap, ordered by time.
type arrivals []arrival

func (h arrivals) Len() int           { return len(h) }
func (h arrivals) Less(i, j int) bool { return h[i].time < h[j].time }
func (h arrivals) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *arrivals) Push(x any)        { *h = append(*h, x.(arrival)) }

func (h *arrivals) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
