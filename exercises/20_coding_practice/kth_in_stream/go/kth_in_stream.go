// # Kth Largest Element in a Stream
//
// After each request, a dashboard shows the kth highest latency so far. Implement `KthLargest`, which
// starts with the values in `nums`.
//
// 1. `Add` records a value and returns the kth largest so far. Duplicates count separately.
// 2. `nums` is unsorted and has 0 to 300,000 values. `k` is between 1 and `len(nums) + 1`, so there
//    are always at least `k` values after an `Add`.
// 3. Values are between -10,000 and 10,000.
// 4. `Add` must not scan, sort or shift the stored values. Aim for O(log k) time and O(k) space.
//
// Example: with `k = 2` and `nums = [5]`, adding 9, 7 and 9 returns 5, 7 and 9.
//
// How it's tested: sequences of calls are compared with a model. The time per call with a `k` of up
// to 256,000 is compared with that for a small `k`.

package kth

type KthLargest struct {
	// Add your fields here.
}

func Constructor(k int, nums []int) KthLargest {
	panic("step 1: keep the k largest values in a heap")
}

func (s *KthLargest) Add(val int) int {
	panic("step 2: update the heap and return its root")
}
