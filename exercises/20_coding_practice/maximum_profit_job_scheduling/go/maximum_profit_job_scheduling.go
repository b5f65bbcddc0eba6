// # Maximum Profit in Job Scheduling
//
// You rent out a machine that runs one job at a time. Job `i` runs from `startTime[i]` to
// `endTime[i]` and earns `profit[i]`. Return the largest total profit of jobs that don't overlap.
//
// 1. One job may start at the moment when another ends. Every job ends after it starts.
// 2. There are 1 to 100,000 unsorted jobs. Times are 1 to 10^9, and profits are 1 to 10,000.
// 3. Take O(n log n) time.
//
// Example: `jobScheduling([]int{1, 2, 3}, []int{3, 5, 7}, []int{30, 60, 40})` returns 70, for the
// first and last job.
//
// How it's tested: examples and random jobs are checked against a brute-force solution. The time for
// up to 100,000 jobs is compared with the time for a few hundred.

package jobs

func jobScheduling(startTime []int, endTime []int, profit []int) int {
	panic("step 1: sort the jobs, then either skip or take each one")
}
