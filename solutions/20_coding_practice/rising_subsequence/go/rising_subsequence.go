package increasing

import "slices"

func lengthOfLIS(nums []int) int {
	// tails[i] is the smallest value that ends an increasing subsequence of length i+1.
	var tails []int
	for _, value := range nums {
		i, _ := slices.BinarySearch(tails, value)
		if i == len(tails) {
			tails = append(tails, value)
		} else {
			tails[i] = value
		}
	}
	return len(tails)
}
