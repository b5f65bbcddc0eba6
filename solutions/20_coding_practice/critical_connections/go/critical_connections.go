package bridges

func criticalConnections(n int, connections [][]int) [][]int {
	neighbors := make([][]int, n)
	for _, link := range connections {
		a, b := link[0], link[1]
		neighbors[a] = append(neighbors[a], b)
		neighbors[b] = append(neighbors[b], a)
	}

	// Discovery times start at 1, so 0 means that a server hasn't been visited.
	discovered := make([]int, n)
	clock := 0
	var critical [][]int

	// lowLink returns the earliest discovery time that a subtree reaches without the link to its parent.
	var lowLink func(server, parent int) int
	lowLink = func(server, parent int) int {
		clock++
		discovered[server] = clock
		low := clock

		for _, other := range neighbors[server] {
			if discovered[other] == 0 {
				below := lowLink(other, server)
				// If the subtree can't get back to this server or above it, this link is its only way out.
				if below > discovered[server] {
					critical = append(critical, []int{server, other})
				}
				low = min(low, below)
			} else if other != parent {
				low = min(low, discovered[other])
			}
		}
		return low
	}

	lowLink(0, -1)
	return critical
}
