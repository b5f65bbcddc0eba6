// # Median of Two Sorted Arrays
//
// Two machines each keep their measurements in ascending order, in `nums1` and `nums2`. Return the
// median of all of the values together.
//
// 1. The median is the middle value in sorted order, including duplicates. For an even number of
//    values, it is the mean of the two middle values.
// 2. Either slice may be empty, but not both. Each has up to 500,000 values between -10^6 and 10^6.
// 3. Use O(log(m + n)) time for slices of m and n values. Merging them is too slow.
//
// Example: `findMedianSortedArrays([]int{1, 3, 9}, []int{6})` returns 4.5, the mean of 3 and 6.
//
// How it's tested: examples and random slices are checked by sorting. Repeated calls on up to
// 500,000 values are timed against calls on short slices.

package median

func findMedianSortedArrays(nums1 []int, nums2 []int) float64 {
	panic("step 1: search for the point that splits both slices")
}
