package suggestions

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(products []string, searchWord string) [][]string = suggestedProducts
