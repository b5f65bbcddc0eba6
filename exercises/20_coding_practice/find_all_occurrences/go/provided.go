package occurrences

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(text []byte, pattern []byte) []int = findAll
