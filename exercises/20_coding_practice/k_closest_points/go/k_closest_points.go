// # K Closest Points to Origin
//
// A dispatcher at the origin has the positions of all vehicles as `[x, y]` pairs. Return the `k` of
// those `points` that are nearest, in any order.
//
// 1. Use the Euclidean distance from `(0, 0)`. Duplicate points count separately. There is never a
//    tie for the last place in the result.
// 2. There are 1 to 40,000 points with coordinates between -10,000 and 10,000. `k` is between 1 and
//    the number of points.
// 3. Aim for O(n log k) time and O(k) space. The tests also accept O(n log n) time, but not O(n k),
//    even for sorted input or equal points.
//
// Example: `kClosest([][]int{{3, 3}, {0, -5}, {-1, 2}}, 2)` returns `[[-1, 2], [3, 3]]`.
//
// How it's tested: examples and random points are checked against a brute-force solution. Selecting
// half of up to 40,000 points is timed against selecting half of a few hundred.

package closest

func kClosest(points [][]int, k int) [][]int {
	panic("step 1: keep the k closest points in a heap")
}
