package celebrity

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(knows func(a int, b int) bool) func(n int) int = solution
