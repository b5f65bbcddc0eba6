// # Possible Bipartition
//
// You have to distribute the services 1 to `n` across two machines, and some pairs of services must
// not share a machine. Return whether that is possible.
//
// 1. For each pair `[a, b]` in `dislikes`, `a` and `b` must be on different machines.
// 2. The pairs are distinct and in no particular order, with `a < b`. A service may be in no pair.
// 3. There are 1 to 120,000 services and 0 to 120,000 pairs. Use close to O(n + m) time for m pairs.
//
// Example: for three services, `[[1, 2], [2, 3]]` returns `true`. If you add `[1, 3]`, the result is
// `false`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Cycles, a
// star and separate pairs of up to 100,000 services show how the time grows.

package bipartition

func possibleBipartition(n int, dislikes [][]int) bool {
	panic("step 1: color each connected component with two colors")
}
