package merge

func merge(nums1 []int, m int, nums2 []int, n int) {
	// Once nums2 is used up, the rest of the first run is already in place.
	for n > 0 {
		if m > 0 && nums1[m-1] > nums2[n-1] {
			nums1[m+n-1] = nums1[m-1]
			m--
		} else {
			nums1[m+n-1] = nums2[n-1]
			n--
		}
	}
}
