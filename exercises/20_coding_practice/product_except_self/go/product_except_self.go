// # Product of Array Except Self
//
// A pipeline scales a signal by each of the factors in `nums`, and you want to know its combined effect
// with each stage left out in turn. Return those products.
//
// 1. Element `i` of the result is the product of all elements except `nums[i]`.
// 2. There are 2 to 150,000 values between -30 and 30, including zeros. The product of any prefix or
//    suffix fits in a 32-bit integer, and so does every result.
// 3. Use O(n) time. Aim for a solution without division, which interviewers rule out.
//
// Example: `productExceptSelf([]int{2, 3, 5})` returns `[15, 10, 6]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time for
// 128,000 values is compared with the time for a thousand.

package product

func productExceptSelf(nums []int) []int {
	panic("step 1: combine prefix and suffix products")
}
