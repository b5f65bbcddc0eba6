// # Decode String
//
// A test tool lets users write long payloads compactly. Return the string that `s` stands for.
//
// 1. `count[content]` stands for the decoded content, repeated `count` times. The count is between 1
//    and 300, and groups may be nested.
// 2. The letters `a` to `z` stand for themselves. Digits appear only in counts, and `s` is always
//    valid.
// 3. `s` and the result each have 1 to 400,000 characters. Don't rescan the string for every group.
//
// Example: `decodeString("2[ab3[c]]d")` returns `"abcccabcccd"`.
//
// How it's tested: the tests cover examples and randomly generated encodings. The time for 64,000
// nested groups is compared with the time for a few. Recursion is fine.

package decode

func decodeString(s string) string {
	panic("step 1: push at each [ and repeat the content at each ]")
}
