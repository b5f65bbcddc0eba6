package median

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(nums1 []int, nums2 []int) float64 = findMedianSortedArrays
