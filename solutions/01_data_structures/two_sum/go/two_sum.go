package twosum

func twoSum(nums []int, target int) []int {
	indexOf := make(map[int]int, len(nums))
	for i, amount := range nums {
		if j, ok := indexOf[target-amount]; ok {
			return []int{j, i}
		}
		indexOf[amount] = i
	}
	return nil
}
