// # Simplify Path
//
// A file server uses paths as cache keys, so different spellings of the same path should produce the
// same key. Return the canonical form of `path`, an absolute Unix path.
//
// 1. `path` starts with `/` and consists of ASCII letters, digits, `.`, `_` and `/`. Several slashes in
//    a row count as one.
// 2. The component `.` is the current directory and `..` is its parent. The parent of the root is the
//    root. Anything else, including `...` and `.git`, is an ordinary name.
// 3. The result starts with `/`, has one slash between names, and contains no `.` or `..` components.
//    It ends with a slash only if it is the root.
// 4. Use O(n) time, including the time to build the result. The path has up to 600,000 characters.
//    `path.Clean` passes, but interviewers ask for the loop, so write it yourself.
//
// Example: `simplifyPath("/srv//app/./../logs/")` returns `"/srv/logs"`.
//
// How it's tested: examples and random paths are checked against `path.Clean`. The time for a path that
// is 64,000 directories deep is compared with the time for a shallow one.

package simplify

func simplifyPath(path string) string {
	panic("step 1: keep a stack of directory names")
}
