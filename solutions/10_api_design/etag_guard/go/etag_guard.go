package notes

import (
	"fmt"
	"net/http"
)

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
	if ifMatch == "" {
		return http.StatusPreconditionRequired
	}
	if ifMatch != n.ETag() {
		return http.StatusPreconditionFailed
	}
	n.Text = text
	n.Version++
	return http.StatusNoContent
}
