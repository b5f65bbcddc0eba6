// # Find the ready tasks in a dependency graph
//
// A build consists of tasks, some of which depend on the results of others. Implement `Ready`,
// which tells an idle worker which tasks can start.
//
// 1. A task is ready if it isn't done and every task in its own dependency list is done.
// 2. Return each ready task once, in ascending order.
// 3. A dependency list may be empty, contain duplicates or include the task itself. Rule 1 applies
//    to these lists too.
// 4. Don't modify the arguments.
//
// Example: if `needs` is `[[], [0, 2], [0], []]` and only task 0 is done, the result is `[2, 3]`.
// Task 1 is still waiting for task 2.
//
// How it's tested: the tests run examples, and random graphs with random sets of finished tasks.

package tasks

// Ready returns the tasks that can start. Tasks are numbered from 0. needs[t] lists the dependencies
// of task t, and done[t] says whether it is done.
func Ready(needs [][]int, done []bool) []int {
	panic("step 1: check each task's dependencies")
}
