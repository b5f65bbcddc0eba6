package weighted

import (
	"math/rand/v2"
	"sort"
)

type Solution struct {
	// ends holds the prefix sums. Index i owns the w[i] tickets just below ends[i].
	ends  []int
	total int
}

func Constructor(w []int) Solution {
	s := Solution{ends: make([]int, len(w))}
	for i, weight := range w {
		s.total += weight
		s.ends[i] = s.total
	}
	return s
}

func (s *Solution) PickIndex() int {
	// The tickets start at 0, so one that equals a prefix sum already belongs to the next index.
	ticket := rand.IntN(s.total)
	return sort.Search(len(s.ends), func(i int) bool { return s.ends[i] > ticket })
}
