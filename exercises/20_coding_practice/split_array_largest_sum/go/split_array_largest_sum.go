// # Split Array Largest Sum
//
// A migration divides a sequence of files among `k` workers, and it ends when the busiest worker
// finishes. Split the file sizes `nums` into `k` parts so that the largest sum of any part is as small
// as possible, and return that sum.
//
// 1. Each part is contiguous and has at least one element.
// 2. There are 1 to 64,000 sizes between 0 and 10^6, so a sum may not fit in 32 bits. `k` is 1 to 50,
//    and at most the number of sizes.
// 3. Use O(n log s) time, where s is the sum of the sizes. O(k n²) dynamic programming is too slow.
//
// Example: `splitArray([]int{4, 1, 6, 3, 5}, 2)` returns 11, for the parts `[4, 1, 6]` and `[3, 5]`.
//
// How it's tested: examples and random slices are checked by trying every split. The time for up to
// 64,000 sizes is compared with the time for a thousand.

package split

func splitArray(nums []int, k int) int {
	panic("step 1: binary search for the lowest feasible limit")
}
