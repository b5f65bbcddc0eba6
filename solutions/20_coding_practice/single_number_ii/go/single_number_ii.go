package single

func singleNumber(nums []int) int {
	// In an int32, bit 31 is the sign bit.
	var single int32
	for bit := range 32 {
		ones := 0
		for _, value := range nums {
			ones += value >> bit & 1
		}
		if ones%3 != 0 {
			single |= 1 << bit
		}
	}
	return int(single)
}
