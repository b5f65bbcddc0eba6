package combinations

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(candidates []int, target int) [][]int = combinationSum
