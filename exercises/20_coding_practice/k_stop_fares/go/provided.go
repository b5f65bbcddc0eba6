package flights

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(n int, flights [][]int, src int, dst int, k int) int = findCheapestPrice
