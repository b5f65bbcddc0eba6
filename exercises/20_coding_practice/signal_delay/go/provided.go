package delay

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(times [][]int, n int, k int) int = networkDelayTime
