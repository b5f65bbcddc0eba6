package roundrobin

import "slices"

// A Turn says which task runs, and for how long.
type Turn struct {
	Task  int
	Ticks int64
}

func Schedule(work []int64, quantum int64) []Turn {
	remaining := slices.Clone(work)
	var queue []int
	for task, ticks := range work {
		if ticks > 0 {
			queue = append(queue, task)
		}
	}
	var schedule []Turn
	for len(queue) > 0 {
		task := queue[0]
		queue = queue[1:]
		ticks := min(remaining[task], quantum)
		schedule = append(schedule, Turn{task, ticks})
		remaining[task] -= ticks
		if remaining[task] > 0 {
			queue = append(queue, task)
		}
	}
	return schedule
}
