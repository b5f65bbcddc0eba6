// # Regular Expression Matching
//
// A log viewer lets users filter lines with simple regular expressions, and no pattern may be able to
// hang the server. Return whether the pattern `p` matches the entire text `s`.
//
// 1. A lowercase letter matches itself, and a `.` matches any one letter.
// 2. A `*` means zero or more repetitions of the letter or `.` before it, and it always follows one.
//    So `b*` matches "", "b" and "bbb", and `.*` matches any text.
// 3. The text and the pattern each have 1 to 60 characters.
// 4. Aim for O(m n) time. Plain backtracking is too slow.
//
// Example: "error" matches `er*.r` and `x*e.*r`, but not `er*`.
//
// How it's tested: examples and random patterns are checked against `regexp`. Calling that package
// would pass, but an interviewer will expect you to write the matcher yourself. Plain backtracking
// times out on a pattern with 20 stars.

package matching

func isMatch(s string, p string) bool {
	panic("step 1: decide which prefixes of the text match each prefix of the pattern")
}
