package jobs

import (
	"cmp"
	"slices"
	"sort"
)

type job struct {
	start, end, profit int
}

func jobScheduling(startTime []int, endTime []int, profit []int) int {
	jobs := make([]job, len(profit))
	for i := range jobs {
		jobs[i] = job{startTime[i], endTime[i], profit[i]}
	}
	slices.SortFunc(jobs, func(a, b job) int { return cmp.Compare(a.end, b.end) })

	// best[i] is the largest profit from the first i jobs.
	best := make([]int, len(jobs)+1)
	for i, current := range jobs {
		// The ends are sorted, so the jobs that are over when this one starts form a prefix.
		compatible := sort.Search(i, func(j int) bool { return jobs[j].end > current.start })

		skip, take := best[i], best[compatible]+current.profit
		best[i+1] = max(skip, take)
	}
	return best[len(jobs)]
}
