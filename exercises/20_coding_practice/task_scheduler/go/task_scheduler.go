// # Task Scheduler
//
// A crawler sends one request per time slot, but it has to pause between two requests to the same
// site. Each of the `tasks` is a letter that identifies its type. Return the length of the shortest
// schedule, in slots.
//
// 1. Each slot runs one task or is idle. You may reorder the tasks freely, and the schedule ends with
//    the last task.
// 2. There must be at least `n` slots between two tasks of the same type.
// 3. There are 1 to 52,000 tasks from `'A'` to `'Z'`, and `n` is between 0 and 100.
// 4. The time per slot may depend on the number of types, but not on the number of tasks.
//
// Example: `leastInterval([]byte("AAAB"), 2)` returns 7, for the schedule `A B _ A _ _ A`.
//
// How it's tested: examples and random tasks are checked against a simulation. The time for 52,000
// tasks is compared with the time for a few hundred.

package scheduler

func leastInterval(tasks []byte, n int) int {
	panic("step 1: schedule the most frequent types first")
}
