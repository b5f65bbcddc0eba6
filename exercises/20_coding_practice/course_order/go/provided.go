package order

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(numCourses int, prerequisites [][]int) []int = findOrder
