package scheduler

import "slices"

func leastInterval(tasks []byte, n int) int {
	var counts [26]int
	for _, task := range tasks {
		counts[task-'A']++
	}

	highest := slices.Max(counts[:])
	typesWithHighest := 0
	for _, count := range counts {
		if count == highest {
			typesWithHighest++
		}
	}

	// Each task of the most frequent type starts a round of n + 1 slots, whose gaps the other types fill.
	// The last round needs no cooldown, so it only holds the types that are equally frequent.
	withIdleSlots := (highest-1)*(n+1) + typesWithHighest

	// If the other tasks don't fit in the gaps, the rounds get longer, and no slot is idle.
	return max(withIdleSlots, len(tasks))
}
