// # Jump Game II
//
// A message travels along a line of radio relays, and each relay has its own range. Return the fewest
// jumps from the first index of `nums` to the last.
//
// 1. From index `i`, you can jump forward by any distance from 1 to `nums[i]`. A range is between 0
//    and 100,000, and it may extend past the end of the slice.
// 2. The slice has 1 to 100,000 elements, and the last index is always reachable.
// 3. Use O(n) time.
//
// Example: `[2, 4, 1, 0, 0, 7]` takes two jumps, from index 0 to 1 and then to 5. `[0]` takes none.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. On long
// slices of short and of long ranges, the time must grow about linearly.

package jump

func jump(nums []int) int {
	panic("step 1: track how far the current jump and the next one can reach")
}
