// # Single Number II
//
// A storage system keeps three replicas of every block. After a failure, one block is down to a single
// replica. Given `nums`, which has one block ID per replica, return that block's ID.
//
// 1. Every value appears exactly three times, except for one that appears once.
// 2. There are 1 to 400,000 unsorted values. Each is a signed 32-bit integer, so it may be negative.
// 3. Don't modify `nums`.
// 4. Take O(n) time and O(1) space, which rules out a map and sorting.
//
// Example: `singleNumber([]int{6, -2, 6, 6})` returns -2.
//
// How it's tested: examples and random slices have a known answer. The time for 128,000 values is
// compared with the time for a short slice, and on the long one, you may allocate 64 KiB of memory.

package single

func singleNumber(nums []int) int {
	panic("step 1: count the 1 bits in each position")
}
