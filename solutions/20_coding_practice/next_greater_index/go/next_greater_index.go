package nextgreater

func nextGreaterElement(nums1 []int, nums2 []int) []int {
	next := make(map[int]int, len(nums2))
	var waiting []int // A stack in descending order.
	for _, value := range nums2 {
		for len(waiting) > 0 && waiting[len(waiting)-1] < value {
			next[waiting[len(waiting)-1]] = value
			waiting = waiting[:len(waiting)-1]
		}
		waiting = append(waiting, value)
	}
	for _, value := range waiting {
		next[value] = -1
	}
	results := make([]int, len(nums1))
	for i, value := range nums1 {
		results[i] = next[value]
	}
	return results
}
