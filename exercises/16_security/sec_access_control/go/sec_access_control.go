// # Fix broken access control: IDOR, mass assignment and path traversal
//
// Several companies (tenants) store their documents in your service. A customer changed an ID in a
// URL and saw another company's contract, which is an insecure direct object reference (IDOR). That
// isn't the only vulnerability. Implement this policy in every method of `API`:
//
// ```text
// the owner     read, change, delete, share
// in Editors    read, change
// in Readers    read
// an admin      read, delete
// ```
//
// 1. A user gets the permissions from every row that applies, and no others.
// 2. Nobody has any permission on another tenant's documents. User IDs are unique only within a
//    tenant.
// 3. A suspended user has no permissions.
// 4. If a document is missing or the user may not read it, return the same `ErrNotFound`.
// 5. If the user may read it but lacks the permission for the action, return `ErrForbidden`.
// 6. `Search` returns the first `limit` matches among the documents that the user may read.
// 7. `Update` always needs `change`, which covers `title` and `text`. The fields `readers` and
//    `editors` also need `share`.
// 8. If the user may change the document, any other field or a value of the wrong type gets
//    `ErrBadRequest`.
// 9. A rejected request changes nothing, and returns no data.
// 10. `Attachment` needs `read`, and returns `ErrNotFound` for anything outside that document's
//     directory.
//
// Example: an editor may send `{"text": "hi"}`. Sending `{"text": "hi", "owner": 2}` gets
// `ErrBadRequest`, and the text stays as it was.
//
// How it's tested: every kind of user calls every method, from one goroutine. The files are in
// memory, without symbolic links. You may reject every name that has a `..` element.

package documents

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

var (
	ErrBadRequest = errors.New("bad request") // 400
	ErrForbidden  = errors.New("forbidden")   // 403
	ErrNotFound   = errors.New("not found")   // 404
)

// A User has been authenticated. A method's other arguments come from the request.
type User struct {
	ID               int
	Tenant           string
	Admin, Suspended bool
}

// A Document refers to users by their IDs.
type Document struct {
	Tenant  string `json:"tenant"`
	Owner   int    `json:"owner"`
	Editors []int  `json:"editors"`
	Readers []int  `json:"readers"`
	Title   string `json:"title"`
	Text    string `json:"text"`
}

// An API has one method per endpoint.
type API struct {
	Documents map[int]*Document
	Files     fs.FS // The attachments of document 7 are in the directory "files/7".
}

type action int

const (
	actionRead action = iota
	actionChange
	actionDelete
	actionShare
)

func can(user User, act action, doc *Document) bool {
	// TODO step 1: make this match the policy
	switch {
	case user.Admin || user.ID == doc.Owner:
		return true
	case user.Suspended:
		return false
	case slices.Contains(doc.Editors, user.ID):
		return act == actionRead || act == actionChange
	}
	return act == actionRead && slices.Contains(doc.Readers, user.ID)
}

func (a *API) load(id int) (*Document, error) {
	// TODO step 2: enforce the policy on every document that a method touches
	doc, ok := a.Documents[id]
	if !ok {
		return nil, ErrNotFound
	}
	return doc, nil
}

// Get returns a document, which the caller doesn't modify.
func (a *API) Get(user User, id int) (*Document, error) {
	return a.load(id) // The UI only links to the user's own documents.
}

// Search returns IDs in ascending order. The limit is at least 1.
func (a *API) Search(user User, term string, limit int) []int {
	var ids []int
	for id, doc := range a.Documents {
		if doc.Tenant == user.Tenant && strings.Contains(doc.Text, term) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids[:min(limit, len(ids))]
}

// Delete deletes a selection, which may repeat an ID. The first bad ID determines the error.
func (a *API) Delete(user User, ids []int) error {
	for _, id := range ids {
		doc, err := a.load(id)
		if err != nil {
			return err
		}
		if !can(user, actionDelete, doc) {
			return ErrForbidden
		}
		delete(a.Documents, id)
	}
	return nil
}

// Update replaces the fields that appear in the body, which is one JSON object without null values.
func (a *API) Update(user User, id int, body []byte) error {
	// TODO step 3: prevent mass assignment
	doc, err := a.load(id)
	if err != nil {
		return err
	}
	if !can(user, actionChange, doc) {
		return ErrForbidden
	}
	if bytes.Contains(body, []byte(`"tenant"`)) || json.Unmarshal(body, doc) != nil {
		return ErrBadRequest
	}
	return nil
}

// Attachment reads a file, such as "scans/1.png", from the document's directory.
func (a *API) Attachment(user User, id int, name string) ([]byte, error) {
	// TODO step 4: prevent path traversal
	if _, err := a.load(id); err != nil {
		return nil, err
	}
	name = strings.ReplaceAll(name, "../", "")
	data, err := fs.ReadFile(a.Files, path.Join("files", strconv.Itoa(id), name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	return data, err
}
