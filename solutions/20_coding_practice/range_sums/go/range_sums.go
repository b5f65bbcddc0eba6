package rangesum

type NumArray struct {
	prefix []int // prefix[i] is the sum of the first i values.
}

func Constructor(nums []int) NumArray {
	prefix := make([]int, len(nums)+1)
	for i, value := range nums {
		prefix[i+1] = prefix[i] + value
	}
	return NumArray{prefix: prefix}
}

func (a *NumArray) SumRange(left int, right int) int {
	return a.prefix[right+1] - a.prefix[left]
}
