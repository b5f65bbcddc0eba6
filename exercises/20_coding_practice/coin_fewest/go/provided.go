package coins

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(coins []int, amount int) int = coinChange
