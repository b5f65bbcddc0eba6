// # Aggregate a stream in bounded memory
//
// A job summarizes payments by minute, and it runs out of memory on the year-end file. Write a `Summarize`
// whose memory doesn't grow with its input.
//
// Each line has the form `second,user,cents` and ends with LF or CRLF, except that the last one may have
// no terminator. `payment.go` has the types and `Parse`. A minute has only a few users, but it can have
// any number of payments, and new users keep appearing.
//
// 1. Call `emit` once for each minute that has payments, in order. It may keep the summary.
// 2. Emit a minute as soon as you have a valid line from a later minute, without waiting for more input.
// 3. Return a `*LineError` if a line can't be parsed, or its minute is earlier than the previous line's.
// 4. Also return one if a line has more than `MaxLine` bytes, including its terminator.
// 5. If the reader fails, return its error. The part of a line that arrived before it isn't a line.
// 6. If `emit` fails, return its error.
// 7. After any error, emit nothing more, because the current minute may be incomplete.
// 8. Your live heap stays below 512 KiB, even if a line never ends.
//
// Example: the lines `60,bo,5`, `70,al,5`, `80,cy,9` and `185,bo,1` produce minute 1 with a total of 19
// and the top users cy, al and bo, and then minute 3 with a total of 1 and only bo.
//
// Before you start: the connection breaks after `185,bo,1`, but the line was going to be `185,bo,100`.
// What does a `bufio.Scanner` return?
//
// How it's tested: the input arrives in chunks of any size, as it does from a pipe. During your reads, the
// tests measure the live heap for many minutes, one busy minute and one huge line.

package summary

import "io"

// Summarize reads payments until the end of the input or the first error.
func Summarize(r io.Reader, emit func(Summary) error) error {
	panic("step 1: read one line at a time, and keep only the current minute")
}
