// # Find the Celebrity
//
// If every service calls one particular service, and that service calls no others, it is the first
// place to look when everything is down. The classic version of this problem is about `n` people,
// numbered from 0. `knows(a, b)` returns whether `a` knows `b`. `solution` receives `knows`, and
// returns the function that searches a group of `n` people.
//
// 1. Return the celebrity, who is known by everyone else and knows no one else, or -1 if there is
//    none.
// 2. There are 2 to 100 people. Everyone knows themselves.
// 3. Call `knows` at most `5 * n` times. Aim for `3 * n`.
//
// Example: 0 knows 1 and 2, 1 knows 2, and 2 knows no one else. The celebrity is 2.
//
// How it's tested: all groups of up to three people and random larger ones are checked by brute force,
// and calls are counted. A failure shows a matrix in which row `a` has a 1 in column `b` if `a` knows
// `b`.

package celebrity

func solution(knows func(a int, b int) bool) func(n int) int {
	return func(n int) int {
		panic("step 1: find the only candidate, then verify it")
	}
}
