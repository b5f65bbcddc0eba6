package cpu

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(tasks [][]int) []int = getOrder
