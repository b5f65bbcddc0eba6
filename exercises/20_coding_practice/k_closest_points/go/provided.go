package closest

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(points [][]int, k int) [][]int = kClosest
