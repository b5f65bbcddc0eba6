package bridges

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(n int, connections [][]int) [][]int = criticalConnections
