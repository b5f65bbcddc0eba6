// # First Bad Version
//
// Release 3.9 was fast, release 4.0 is slow, and each version in between takes ten minutes to test.
// Return the first bad version, as `git bisect` does for commits. `isBadVersion(version)` in
// provided.go tests one.
//
// 1. Versions are numbered from 1 to `n`, where `n` is between 1 and 2^31 - 1.
// 2. Once a version is bad, all later versions are bad too. Version `n` is always bad.
// 3. Use O(log n) tests. You may call `isBadVersion` at most 100 times.
//
// Example: if versions 7 to 10 are bad, `firstBadVersion(10)` returns 7.
//
// How it's tested: the tests cover every case with up to 20 versions, and several with the largest
// `n`. Calls to `isBadVersion` are counted.

package bisect

func firstBadVersion(n int) int {
	panic("step 1: halve the range of versions until one is left")
}
