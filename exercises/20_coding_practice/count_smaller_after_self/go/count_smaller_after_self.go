// # Count of Smaller Numbers After Self
//
// Packets carry the sequence numbers `nums` and may arrive out of order. For each packet, return how
// many packets with a lower number arrived after it.
//
// 1. Count only strictly smaller values to the right. The counts are in the same order as the input.
// 2. There are 1 to 200,000 values between -10,000 and 10,000, and they may repeat.
// 3. Use O(n log n) time. Comparing every pair is too slow, and so is inserting into a sorted slice.
//
// Example: `countSmaller([]int{4, 7, 1, 4})` returns `[1, 2, 0, 0]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. On
// descending, ascending and mostly equal slices, the time for up to 200,000 values is compared with
// the time for a short slice.

package smaller

func countSmaller(nums []int) []int {
	panic("step 1: count inversions during a merge sort")
}
