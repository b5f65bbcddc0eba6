package product

import "slices"

func productExceptSelf(nums []int) []int {
	// Start with the product of the values before each index.
	products := make([]int, len(nums))
	prefix := 1
	for i, value := range nums {
		products[i] = prefix
		prefix *= value
	}

	// Multiply in the product of the values after it.
	suffix := 1
	for i, value := range slices.Backward(nums) {
		products[i] *= suffix
		suffix *= value
	}
	return products
}
