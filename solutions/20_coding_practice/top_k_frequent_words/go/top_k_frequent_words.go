package frequent

import "container/heap"

func topKFrequent(words []string, k int) []string {
	counts := map[string]int{}
	for _, word := range words {
		counts[word]++
	}

	var kept worstFirst
	for word, count := range counts {
		heap.Push(&kept, entry{word, count})
		if len(kept) > k {
			heap.Pop(&kept)
		}
	}

	// The heap returns the worst word first, so fill the result from the back.
	top := make([]string, k)
	for i := k - 1; i >= 0; i-- {
		top[i] = heap.Pop(&kept).(entry).word
	}
	return top
}

type entry struct {
	word  string
	count int
}

// worstFirst is a heap whose top is the next entry to evict.
type worstFirst []entry

func (h worstFirst) Less(i, j int) bool {
	if h[i].count != h[j].count {
		return h[i].count < h[j].count
	}
	// On a tie, the word that comes later in the alphabet is the worse one.
	return h[i].word > h[j].word
}

func (h worstFirst) Len() int      { return len(h) }
func (h worstFirst) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *worstFirst) Push(x any)   { *h = append(*h, x.(entry)) }

func (h *worstFirst) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
