package window

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(costs []int, budget int) (start, end int) = longestWithin
