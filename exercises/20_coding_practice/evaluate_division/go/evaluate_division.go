// # Evaluate Division
//
// A billing system knows some conversion rates and has to derive the others. Return one result for
// each query.
//
// 1. If `equations[i]` is `[a, b]`, then `a / b = values[i]`, which is positive. The equations never
//    contradict each other, but they may be redundant.
// 2. The result of a query `[a, b]` is `a / b` if that follows from the equations, and -1 otherwise.
// 3. A unit that appears in no equation is unknown. Every query about it returns -1, even if it asks
//    for the unit divided by itself. Names are opaque: `"ab"` is unrelated to `"a"` and `"b"`.
// 4. There are 1 to 200 equations and 1 to 100 queries. One search per query passes, but trying every
//    path is too slow. Aim for O(1) time per query after some preparation.
//
// Example: if `a / b = 4` and `b / c = 2`, then `["a", "c"]` is 8 and `["c", "b"]` is 0.5.
//
// How it's tested: results for examples and random equations must be within 10^-5 of the exact values.
// An equation for every pair of 16 units makes too many paths to try.

package division

func calcEquation(equations [][]string, values []float64, queries [][]string) []float64 {
	panic("step 1: treat the units as nodes and the rates as weighted edges")
}
