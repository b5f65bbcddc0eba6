package subarray

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(target int, nums []int) int = minSubArrayLen
