package merge

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(nums1 []int, m int, nums2 []int, n int) = merge
