package tasks

import "slices"

// Ready returns the tasks that can start. Tasks are numbered from 0. needs[t] lists the dependencies
// of task t, and done[t] says whether it is done.
func Ready(needs [][]int, done []bool) []int {
	pending := func(task int) bool { return !done[task] }
	var ready []int
	for task, dependencies := range needs {
		if pending(task) && !slices.ContainsFunc(dependencies, pending) {
			ready = append(ready, task)
		}
	}
	return ready
}
