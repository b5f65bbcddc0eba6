package common

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(text1 string, text2 string) int = longestCommonSubsequence
