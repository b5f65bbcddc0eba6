package cookies

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(g []int, s []int) int = findContentChildren
