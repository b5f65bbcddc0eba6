package median

import (
	"math"
	"sort"
)

func findMedianSortedArrays(nums1 []int, nums2 []int) float64 {
	if len(nums1) > len(nums2) {
		nums1, nums2 = nums2, nums1
	}
	total := len(nums1) + len(nums2)
	half := (total + 1) / 2
	// The lower half is nums1[:i] and nums2[:j]. Find the first i that leaves no smaller value in nums1.
	i := sort.Search(len(nums1), func(i int) bool { return nums1[i] >= nums2[half-i-1] })
	j := half - i
	lower := max(at(nums1, i-1), at(nums2, j-1))
	if total%2 == 1 {
		return float64(lower)
	}
	upper := min(at(nums1, i), at(nums2, j))
	return float64(lower+upper) / 2
}

// at returns nums[i], as if nums had an infinite value beyond each end.
func at(nums []int, i int) int {
	switch {
	case i < 0:
		return math.MinInt
	case i >= len(nums):
		return math.MaxInt
	}
	return nums[i]
}
