package jobs

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(startTime []int, endTime []int, profit []int) int = jobScheduling
