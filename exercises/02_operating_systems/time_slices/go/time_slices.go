// # Round-robin CPU scheduling
//
// A long report and a short request compete for the same CPU. If the report runs to completion first, the
// request has to wait the whole time. Round-robin scheduling makes them take turns.
//
// Implement `Schedule`. Task `i` needs `work[i]` ticks. Initially, all tasks are in a queue in index
// order. `quantum` is the length of a time slice and is at least 1.
//
// 1. The task at the front of the queue runs for `quantum` ticks or until it finishes, whichever comes
//    first.
// 2. A task with work remaining moves to the back.
// 3. Each turn is a separate entry, even if the same task runs twice in a row.
// 4. A task with no work never gets a turn.
// 5. Don't modify the caller's slice.
//
// Example: for work 5, 3 and 1 and a quantum of 2, the turns are {0, 2}, {1, 2}, {2, 1}, {0, 2}, {1, 1}
// and {0, 1}.
//
// How it's tested: the tests use examples, time slices of billions of ticks, and random tasks.

package roundrobin

// A Turn says which task runs, and for how long.
type Turn struct {
	Task  int
	Ticks int64
}

func Schedule(work []int64, quantum int64) []Turn {
	panic("step 1: schedule time slices until no work remains")
}
