// # Top K Frequent Elements
//
// A dashboard shows the error codes that occurred most often in the last hour. Return the `k` most
// frequent values of `nums`.
//
// 1. Return each of them once, in any order.
// 2. `k` is at least 1 and at most the number of distinct values.
// 3. The answer is unique: each value in it occurs more often than every value that isn't.
// 4. There are 1 to 100,000 values between -100,000 and 100,000. Use O(n log n) time or less, and aim
//    for O(n log k) or O(n).
//
// Example: `topKFrequent([]int{7, 9, 7, 3, 3, 7}, 2)` returns `[7, 3]` or `[3, 7]`.
//
// How it's tested: the tests use examples and random slices. They also measure how the time grows
// with the number of distinct values, with both a small and a large `k`.

package frequent

func topKFrequent(nums []int, k int) []int {
	panic("step 1: count the values and select the top k")
}
