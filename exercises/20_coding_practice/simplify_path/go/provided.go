package simplify

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(path string) string = simplifyPath
