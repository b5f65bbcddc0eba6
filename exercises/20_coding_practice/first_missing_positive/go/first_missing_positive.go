// # First Missing Positive
//
// A service assigns each new worker the smallest positive ID that isn't in use. The slice of used IDs
// is unsorted and contains some invalid entries. Return the smallest positive integer that doesn't
// occur in `nums`.
//
// 1. There are 1 to 150,000 values. They are 32-bit integers, including zero, negative numbers and
//    duplicates.
// 2. You may rearrange or overwrite the values.
// 3. Aim for O(n) time and O(1) extra space, which rules out sorting and maps. The tests only reject
//    O(n²) time.
//
// Example: `firstMissingPositive([]int{4, 1, -3, 2})` returns 3.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time for
// 128,000 values is compared with the time for a short slice.

package missing

func firstMissingPositive(nums []int) int {
	panic("step 1: move each value to its own index")
}
