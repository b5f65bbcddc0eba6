package accounts

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(accounts [][]string) [][]string = accountsMerge
