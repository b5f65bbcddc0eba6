package bisect

// isBadVersion reports whether a version is bad.
var isBadVersion func(version int) bool

// UnderTest lets the tests, which are in a package of their own, set isBadVersion and call your function.
func UnderTest(n int, isBad func(int) bool) int {
	isBadVersion = isBad
	return firstBadVersion(n)
}
