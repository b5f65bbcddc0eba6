// # Maximum XOR of Two Numbers in an Array
//
// In some peer-to-peer networks, the distance between two nodes is the XOR of their IDs. Given the IDs
// `nums`, return the largest value of `nums[i] ^ nums[j]`.
//
// 1. `i` may equal `j`, so the result for a single ID is 0.
// 2. There are 1 to 200,000 IDs between 0 and 2^31 - 1. They may repeat.
// 3. Don't try all pairs. Aim for O(n) time, counting the 31 bits as a constant.
//
// Example: `findMaximumXOR([12, 9, 2, 6])` returns 15, because 1001 XOR 0110 is 1111.
//
// How it's tested: examples and random slices are checked against a brute-force solution. On up to
// 64,000 IDs, the time must grow about linearly.

package xor

func findMaximumXOR(nums []int) int {
	panic("step 1: find each number's best partner, highest bit first")
}
