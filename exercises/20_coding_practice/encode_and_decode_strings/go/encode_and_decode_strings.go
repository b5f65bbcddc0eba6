// # Encode and Decode Strings
//
// A message queue accepts one string per message, but you need to send a slice of strings. Design a
// format, and implement `Encode` and `Decode`. The tests use the zero value of `Codec`.
//
// 1. `Decode(Encode(strs))` returns the original strings.
// 2. There are 1 to 100,000 strings of 0 to 200 bytes. They may contain any bytes, so they aren't
//    always valid UTF-8.
// 3. The encoded string holds all of the information, because the receiver shares no state with the
//    sender.
// 4. Both methods take time proportional to the size of the data.
//
// Aim for a format of your own. `encoding/gob` passes, but interviewers don't allow it.
//
// Example: `[""]`, `["", ""]`, `["a,b"]` and `["a", "b"]` need four different encodings.
//
// How it's tested: slices are encoded, and then decoded by another `Codec`, also after other
// messages. In each direction, the time for 70,000 strings is compared with the time for a few
// hundred.

package codec

type Codec struct{}

func (c *Codec) Encode(strs []string) string {
	panic("step 1: write each string so that its end can be found")
}

func (c *Codec) Decode(message string) []string {
	panic("step 2: read the strings back")
}
