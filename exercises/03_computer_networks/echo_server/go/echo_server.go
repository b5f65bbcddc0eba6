// # TCP echo server
//
// The smallest useful server sends back whatever it receives. It has the same structure as every
// other server: accept, read, write, close. Implement `Serve`. Serving one client at a time is
// enough.
//
// 1. Echo each client's bytes unchanged as soon as you have read them, because the client may wait
//    for the echo before it sends more. The bytes are not necessarily text.
// 2. When a client's stream ends, or a read or write fails, close that connection.
// 3. Keep accepting clients until `Accept` fails, and then return its error.
//
// Example: Ann sends "hel" and receives "hel", then sends "lo" and receives "lo". When she is done,
// your read returns `io.EOF`, and it is Bob's turn.
//
// Before you start: your buffer holds 1,024 bytes, and a read returns 3. Which bytes do you send?
//
// How it's tested: clients send up to 300,000 bytes over in-memory connections, so use only the
// methods of `net.Conn`. To try your server over real TCP, run `go test -serve` in this directory.

package echo

import "net"

// Serve echoes the bytes of every client that connects to the listener.
func Serve(listener net.Listener) error {
	panic("step 1: accept each client, and echo the bytes from each read")
}
