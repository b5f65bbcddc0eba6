package zeroes

func moveZeroes(nums []int) {
	write := 0
	for read, value := range nums {
		if value != 0 {
			nums[write], nums[read] = value, nums[write]
			write++
		}
	}
}
