// # Single-Threaded CPU
//
// A build server has one worker, which always picks the shortest waiting job. Each of the `tasks` is
// a job `[arrival, duration]`. Return their indexes in the order in which they run.
//
// 1. Whenever the worker is free, it starts the shortest job that has arrived, including any that
//    arrive at that very moment. On a tie, it picks the lowest index.
// 2. A job always runs to completion. If no job is waiting, the worker is idle until the next
//    arrival.
// 3. There are 1 to 100,000 jobs, in any order. Arrivals and durations are between 1 and 10^9.
// 4. Use O(n log n) time, however large the times are.
//
// Example: `getOrder([][]int{{1, 5}, {2, 4}, {3, 1}})` returns `[0, 2, 1]`.
//
// How it's tested: examples and random jobs are checked against a brute-force simulation. The time
// for 50,000 jobs is compared with the time for a few hundred.

package cpu

func getOrder(tasks [][]int) []int {
	panic("step 1: keep the jobs that have arrived in a heap")
}
