// # Stream of Characters
//
// A log monitor reads an endless stream of letters and raises an alert whenever a keyword has just
// ended. Implement `StreamChecker`.
//
// 1. `Query` appends a letter to the stream and returns whether any word is now a suffix of the
//    stream.
// 2. Matches may overlap, and a word may be contained in another word.
// 3. There are 1 to 30,000 words of 1 to 200 lowercase letters.
// 4. The time for a query must not grow with the number of words or the length of the stream. Aim to
//    keep the memory use bounded too.
//
// Example: for the words "err" and "rr", the stream e, e, r, r, r, o matches at the second and third
// r.
//
// How it's tested: streams are compared with a model. The time per query with thousands of words and a
// long stream is compared with that for a few words and a short one.

package stream

type StreamChecker struct {
	// Add your fields here.
}

func Constructor(words []string) StreamChecker {
	panic("step 1: store the words so that you can match them from the end")
}

func (c *StreamChecker) Query(letter byte) bool {
	panic("step 2: check the most recent letters")
}
