package jobs_test

import (
	"testing"

	answer "exercises/20_coding_practice/maximum_profit_job_scheduling/go"
	"kit/check"
	"kit/problem"
)

var jobScheduling = problem.Func("jobScheduling", answer.UnderTest)

func TestSkipsOverlappingJobs(t *testing.T) {
	jobScheduling.Call(t, []int{1}, []int{2}, []int{5}).Returns(5)
	jobScheduling.Call(t, []int{1, 1, 4}, []int{2, 9, 5}, []int{3, 10, 3}).Returns(10)
}

func TestAJobMayStartWhenAnotherEnds(t *testing.T) {
	jobScheduling.Call(t, []int{1, 2, 3}, []int{3, 5, 7}, []int{30, 60, 40}).Returns(70)
}

func TestSeveralJobsMayShareATime(t *testing.T) {
	jobScheduling.Call(t, []int{1, 2, 3, 4}, []int{4, 4, 4, 5}, []int{1, 2, 9, 1}).Returns(10)
	jobScheduling.Call(t, []int{1, 2, 2, 2}, []int{2, 3, 4, 5}, []int{1, 9, 2, 1}).Returns(10)
}

func TestMatchesBruteForceOnRandomJobs(t *testing.T) {
	for rng, size := range check.Cases(500, 16) {
		starts, profits := problem.Ints(rng, size, 1, 12), problem.Ints(rng, size, 1, 20)
		ends := problem.Slice(size, func(i int) int { return starts[i] + 1 + rng.IntN(7) })

		var bestFrom func(now int) int
		bestFrom = func(now int) (best int) {
			for i, start := range starts {
				if start >= now {
					best = max(best, profits[i]+bestFrom(ends[i]))
				}
			}
			return best
		}
		jobScheduling.Call(t, starts, ends, profits).Returns(bestFrom(0))
	}
}

func TestManyJobsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 500, 100_000, "jobs") {
		// Each job overlaps a quarter of the others on either side, so four of them fit.
		quarter := size / 4
		order := problem.Distinct(rng, 4*quarter, 0, 4*quarter-1)
		starts := problem.Slice(len(order), func(i int) int { return 1 + 2000*order[i] })
		ends := problem.Slice(len(order), func(i int) int { return starts[i] + 2000*quarter })
		jobScheduling.Large(t, starts, ends, problem.Repeat(len(order), 7)).Returns(28)

		starts, ends = problem.Range(1e9-size, 1e9), problem.Range(1e9-size+1, 1e9+1)
		profits := problem.Repeat(size, 9_999)
		jobScheduling.Large(t, problem.Reversed(starts), problem.Reversed(ends), profits).Returns(9_999 * size)

		profits[size/2] = 10_000
		jobScheduling.Large(t, starts, problem.Repeat[int](size, 1e9), profits).Returns(10_000)
	}
}
