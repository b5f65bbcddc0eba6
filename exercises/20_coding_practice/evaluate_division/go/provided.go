package division

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(equations [][]string, values []float64, queries [][]string) []float64 = calcEquation
