// # Minimum Window Substring
//
// A search result shows the shortest snippet of a document that contains the whole query. Return the
// shortest substring of `s` that contains all of the letters of `t`.
//
// 1. The substring must contain each letter at least as many times as `t` does. Order doesn't matter,
//    and other letters may appear in between.
// 2. If there is no such substring, return `""`. Otherwise, the shortest one is unique.
// 3. Both strings have 1 to 300,000 ASCII letters. Comparisons are case-sensitive.
// 4. Use O(m + n) time for strings of m and n letters.
//
// Example: `minWindow("axxbaca", "aab")` returns `"baca"`.
//
// How it's tested: examples and random strings are checked against a brute-force solution. When
// both strings grow, `s` to about 256,000 letters, the time must grow about linearly.

package window

func minWindow(s string, t string) string {
	panic("step 1: shrink the window while it covers t")
}
