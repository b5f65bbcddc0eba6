package circuit

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(gas []int, cost []int) int = canCompleteCircuit
