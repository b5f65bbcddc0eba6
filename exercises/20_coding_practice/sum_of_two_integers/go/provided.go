package adder

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(a int, b int) int = getSum
