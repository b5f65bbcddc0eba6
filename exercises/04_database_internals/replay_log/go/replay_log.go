// # Replay an append-only log after a crash
//
// A small key-value store keeps its data in a map and appends every change to a log. Then the power
// fails. The map is lost, but the log survives, although its last line may be incomplete. Implement
// `Replay`, which applies the lines in order to rebuild the map.
//
// 1. A `key=value` line sets the key. The key ends at the first `=`, and the value may be empty.
// 2. A line without `=` deletes the key that it names.
// 3. A line is complete only if it ends with `\n`. Ignore an incomplete line, because it was never
//    acknowledged.
// 4. The valid bytes are those of the complete lines, including each `\n`.
//
// Keys are never empty, and lines can have any length. Spaces and `\r` are ordinary characters.
//
// Example: for "a=1\nb=22\na=3\nb\nc=4", the table maps only "a" to "3", and 15 bytes are valid.
// `c=4` is incomplete and might have been `c=42`.
//
// How it's tested: the tests use examples of each rule, and random logs that are truncated at every
// byte.

package replay

// Replay returns the table that the log describes, and the number of valid bytes. The database
// truncates the log to that length before it appends its next line.
func Replay(log string) (table map[string]string, valid int) {
	panic("step 1: find the valid prefix of the log, and replay its changes")
}
