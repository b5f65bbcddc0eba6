// # Critical Connections in a Network
//
// Before a maintenance window, you want to know which network links are single points of failure.
// Return all the critical links.
//
// 1. The servers are numbered from 0 to `n - 1`, and each link `[a, b]` works in both directions. The
//    network is connected and has no duplicate links or self-loops.
// 2. A link is critical if removing it disconnects two servers. The links, and the two ends of each
//    link, may be in any order.
// 3. There are 2 to 100,000 servers and up to 100,000 links. Use O(n + m) time for m links.
//
// Example: for `[[0, 1], [1, 2], [2, 0], [2, 3]]`, the result is `[[2, 3]]`, because the other three
// links form a cycle.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time for
// up to 32,000 servers is compared with the time for a small network. Recursion is fine.

package bridges

func criticalConnections(n int, connections [][]int) [][]int {
	panic("step 1: compute each server's discovery time and low-link value")
}
