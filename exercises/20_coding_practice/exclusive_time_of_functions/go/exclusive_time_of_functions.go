// # Exclusive Time of Functions
//
// A profiler logs when each call in a single-threaded program starts and ends. For each of the `n`
// functions, numbered from 0, return the total time that it spent running its own code.
//
// 1. A log entry is `"id:start:time"` or `"id:end:time"`. A call starts at the beginning of its time
//    unit and ends at the end of its time unit, so a call from 3 to 5 takes 3 units.
// 2. A call's exclusive time leaves out the time spent in the calls that it makes. Functions may be
//    recursive. Time during which no call is active counts for no function.
// 3. The log is in order, and calls are properly nested and all end. No two calls start at the same
//    time, and no two end at the same time.
// 4. `n` is 1 to 100, there are 2 to 100,000 entries, and times are between 0 and 10^9.
// 5. Use O(1) time per entry, however long or deeply nested the calls are.
//
// Example: `exclusiveTime(2, []string{"0:start:0", "1:start:3", "1:end:5", "0:end:7"})` returns
// `[5, 3]`.
//
// How it's tested: examples and random logs are checked against a simulation of every time unit. Other
// tests have very long calls, or measure how the time grows with the nesting, up to a depth of 50,000.

package profiler

func exclusiveTime(n int, logs []string) []int {
	panic("step 1: replay the log with a call stack")
}
