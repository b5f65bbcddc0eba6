package power

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(x float64, n int) float64 = myPow
