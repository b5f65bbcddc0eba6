package wordsearch

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(board [][]byte, words []string) []string = findWords
