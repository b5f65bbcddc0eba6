// # Find All Occurrences of a Pattern
//
// An intrusion detection system searches network traffic for a known signature. An attacker controls
// the traffic, so the search has to be fast even in the worst case. Return every index of `text` at
// which `pattern` starts, in ascending order. This is a harder version of the classic `strStr` problem,
// which asks only for the first occurrence in a string.
//
// 1. Occurrences may overlap. If there are none, return an empty slice.
// 2. Both slices have 1 to 1,000,000 bytes, with any values from 0 to 255. The pattern may be longer
//    than the text.
// 3. Take O(n + m) time for a text of length n and a pattern of length m.
//
// Example: `findAll([]byte("xababa"), []byte("aba"))` returns `[1, 3]`.
//
// How it's tested: examples and random bytes are checked against a brute-force solution. One test
// measures how the time grows with a repetitive text, while the pattern stays half as long. A failure
// shows the bytes as strings.

package occurrences

func findAll(text []byte, pattern []byte) []int {
	panic("step 1: after a mismatch, reuse the part that has already matched")
}
