package version

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(version1 string, version2 string) int = compareVersion
