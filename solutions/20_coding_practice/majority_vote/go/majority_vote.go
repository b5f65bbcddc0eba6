package majority

func majorityElement(nums []int) int {
	candidate, lead := 0, 0
	for _, value := range nums {
		if lead == 0 {
			candidate = value
		}
		if value == candidate {
			lead++
		} else {
			lead--
		}
	}
	return candidate
}
