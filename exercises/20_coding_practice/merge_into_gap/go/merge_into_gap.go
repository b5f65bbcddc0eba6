// # Merge Sorted Array
//
// A compaction merges two sorted runs of keys. `nums1` holds the first run, of `m` values, followed by
// `n` zeros as spare room. `nums2` holds the second run, of `n` values. Merge them into `nums1`.
//
// 1. Modify `nums1` in place. Afterward, it must contain both runs in ascending order, including
//    duplicates.
// 2. Each run has 0 to 250,000 values between -10^9 and 10^9. At least one run is not empty.
// 3. Don't shift the slice for each value. Sorting passes, but aim for O(m + n) time and O(1) space.
//
// Example: `merge([]int{2, 5, 9, 0, 0}, 3, []int{3, 7}, 2)` changes the first slice to
// `[2, 3, 5, 7, 9]`.
//
// How it's tested: examples and random runs are checked by sorting. Two runs of up to 128,000
// values are timed against short runs.

package merge

func merge(nums1 []int, m int, nums2 []int, n int) {
	panic("step 1: fill nums1 from the back")
}
