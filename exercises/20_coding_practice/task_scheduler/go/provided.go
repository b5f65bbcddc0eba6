package scheduler

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(tasks []byte, n int) int = leastInterval
