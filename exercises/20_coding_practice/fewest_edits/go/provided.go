package edits

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(word1 string, word2 string) int = minDistance
