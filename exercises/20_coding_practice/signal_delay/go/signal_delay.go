// # Network Delay Time
//
// An update starts at host `k` and has to reach all the hosts from 1 to `n`. Every host forwards it
// immediately on all of its links. Return the time at which the last host first receives it.
//
// 1. Each link `[source, target, delay]` in `times` is directed, with a delay from 0 to 100. Links may
//    form cycles, but there are no duplicate links or self-loops.
// 2. If some host never receives the update, return -1.
// 3. There are 2 to 100,000 hosts and 1 to 200,000 links. Use O((n + m) log n) time for m links.
//
// Example: `networkDelayTime([][]int{{1, 2, 3}, {2, 3, 1}, {1, 3, 9}}, 3, 1)` returns 4, because the
// update reaches host 3 through host 2.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Networks
// of several shapes show how the time grows, up to 100,000 hosts.

package delay

func networkDelayTime(times [][]int, n int, k int) int {
	panic("step 1: visit the hosts in order of their arrival times")
}
