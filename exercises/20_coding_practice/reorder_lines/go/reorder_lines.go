// # Reorder Data in Log Files
//
// Each log line consists of an ID and a payload of one or more words, all separated by single spaces.
// In a text line, the payload has only lowercase words. In a counter line, it has only numbers. Return
// the lines in display order.
//
// 1. Text lines come first, sorted by payload as a string. Break ties by ID, also as a string.
// 2. Counter lines follow in their original order.
// 3. There are 1 to 50,000 lines of up to 100 characters. An ID may have both letters and digits, says
//    nothing about the kind of line, and may repeat.
// 4. Use O(n log n) comparisons.
//
// Example: `["b7 3 1", "a1 zoo", "a2 ant", "a0 1 2"]` becomes
// `["a2 ant", "a1 zoo", "b7 3 1", "a0 1 2"]`.
//
// How it's tested: examples and random slices are compared with a model. The time for 40,000 lines
// is compared with the time for a short slice.

package logs

func reorderLogFiles(logs []string) []string {
	panic("step 1: sort by kind, payload and ID")
}
