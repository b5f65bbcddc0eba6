// # Optimistic concurrency with ETag and If-Match
//
// Ann and Bob open the same note. Bob saves, then Ann saves, and Bob's changes are silently lost.
// The server could have detected this lost update if Ann had told it which version she was editing.
// Implement `Put`, which receives the `If-Match` header and returns the response's status code.
//
// 1. A write succeeds if and only if the client proves that it has seen the current version. An
//    ETag is an opaque string, so only an exact copy is proof.
// 2. Every successful write creates the next version, even if the text is unchanged.
// 3. A rejected write changes nothing.
// 4. The status tells the client what happened. Choose from 204 No Content, 412 Precondition Failed
//    and 428 Precondition Required.
//
// Example:
//
// ```text
// the note is at version 1    If-Match    status    afterward
// Bob writes "milk"           "v1"        204       version 2, "milk"
// Ann writes "eggs"           "v1"        412       version 2, "milk"
// Ann writes "milk eggs"      "v2"        204       version 3, "milk eggs"
// ```
//
// How it's tested: one goroutine sends current, stale, malformed and missing ETags. HTTP also
// allows `*` or a list of ETags in this header, but the tests send neither.

package notes

import "fmt"

// A Note is a document that several clients edit.
type Note struct {
	Text    string
	Version int64
}

// ETag identifies the current version. The quotes are part of the ETag.
func (n *Note) ETag() string {
	return fmt.Sprintf(`"v%d"`, n.Version)
}

// Put replaces the text. ifMatch is empty if the request has no If-Match header.
func (n *Note) Put(ifMatch, text string) (status int) {
	panic("step 1: write the text unless that could lose an update")
}
