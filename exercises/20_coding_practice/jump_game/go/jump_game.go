// # Jump Game
//
// A message travels along a line of radio relays, and each relay has its own range. Return whether it
// can get from the first index of `nums` to the last.
//
// 1. From index `i`, you can jump forward by any distance from 1 to `nums[i]`. A range may extend
//    past the end of the slice.
// 2. If there is only one index, you are already at the last one.
// 3. There are 1 to 100,000 ranges, each between 0 and 100,000. Use O(n) time.
//
// Example: `canJump([]int{2, 3, 0, 0, 0})` returns `true`, because you can jump from index 0 to 1 and
// then to 4. `canJump([]int{2, 1, 0, 5})` returns `false`.
//
// How it's tested: examples, all short slices of small ranges and random slices are checked against a
// brute-force solution. The time for up to 100,000 ranges is compared with the time for a few
// hundred.

package jump

func canJump(nums []int) bool {
	panic("step 1: work out which indexes are reachable")
}
