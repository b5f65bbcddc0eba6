package circuit

func canCompleteCircuit(gas []int, cost []int) int {
	start, tank, total := 0, 0, 0
	for i := range gas {
		gain := gas[i] - cost[i]
		total += gain
		tank += gain

		// The van reached each station since start with at least an empty tank, so starting at one of
		// them can't get it any farther.
		if tank < 0 {
			start = i + 1
			tank = 0
		}
	}

	// If there is enough gas in total, the surplus from start onward covers the stations before it.
	if total < 0 {
		return -1
	}
	return start
}
