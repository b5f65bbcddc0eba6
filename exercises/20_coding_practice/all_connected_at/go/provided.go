package friends

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(logs [][]int, n int) int = earliestAcq
