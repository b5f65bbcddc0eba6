package assignor

import "slices"

// Shares computes a consumer group's partition assignment.
func Shares(members []string, partitions int) map[string][]int {
	assignment := map[string][]int{}
	next := 0
	for i, member := range slices.Sorted(slices.Values(members)) {
		count := partitions / len(members)
		if i < partitions%len(members) {
			count++
		}
		var share []int
		for range count {
			share = append(share, next)
			next++
		}
		assignment[member] = share
	}
	return assignment
}
