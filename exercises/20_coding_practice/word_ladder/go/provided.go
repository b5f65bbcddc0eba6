package ladder

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(beginWord string, endWord string, wordList []string) int = ladderLength
