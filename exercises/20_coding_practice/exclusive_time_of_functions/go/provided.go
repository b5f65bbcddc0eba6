package profiler

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(n int, logs []string) []int = exclusiveTime
