// # Course Schedule
//
// A university is about to publish its catalog, in which some courses have prerequisites. Return
// whether a student can take all the courses from 0 to `numCourses - 1`.
//
// 1. A pair `[a, b]` means that `a` requires `b`, so `b` comes first.
// 2. Return `true` if some order of all the courses satisfies every pair. A course that requires
//    itself can never be taken.
// 3. There are 1 to 150,000 courses and 0 to 150,000 distinct pairs.
// 4. Use O(n + m) time for n courses and m pairs. Recursion is fine.
//
// Example: for three courses, `[[0, 1], [1, 2]]` returns `true`. If you add `[2, 0]`, the result is
// `false`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. One graph
// has exponentially many paths, and the time for 128,000 courses is compared with the time for a
// small catalog.

package schedule

func canFinish(numCourses int, prerequisites [][]int) bool {
	panic("step 1: check whether the prerequisites form a cycle")
}
