// # Compare Version Numbers
//
// A deployment tool refuses to downgrade, so it has to know which of two versions is newer. Return -1
// if `version1` is older than `version2`, 1 if it is newer, and 0 if they are the same.
//
// 1. A version is one or more numbers separated by dots. Compare them numerically from left to right,
//    and let the first difference decide. Leading zeros are ignored.
// 2. Missing trailing components count as 0, so `"1"` and `"1.0.0"` are the same version.
// 3. A version has up to 300,000 components, each between 0 and 2^31 - 1. Use O(n) time.
//
// Example: `compareVersion("1.9", "1.10")` returns -1.
//
// How it's tested: examples and random versions are compared with a model, in both orders. The time
// for 256,000 components is compared with the time for a thousand.

package version

func compareVersion(version1 string, version2 string) int {
	panic("step 1: split the versions and compare the numbers")
}
