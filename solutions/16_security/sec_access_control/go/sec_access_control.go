package documents

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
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

// can is the whole authorization policy. It denies by default.
func can(user User, act action, doc *Document) bool {
	// The tenant comes first, because user IDs and admin rights only mean something within it.
	if user.Suspended || user.Tenant != doc.Tenant {
		return false
	}

	isOwner := user.ID == doc.Owner
	isEditor := slices.Contains(doc.Editors, user.ID)
	switch act {
	case actionRead:
		return isOwner || isEditor || user.Admin || slices.Contains(doc.Readers, user.ID)
	case actionChange:
		return isOwner || isEditor
	case actionDelete:
		return isOwner || user.Admin
	case actionShare:
		return isOwner
	}
	return false
}

// load returns a document only if the user may perform the action on it. Every ID from a request goes
// through here, which prevents IDOR.
func (a *API) load(user User, act action, id int) (*Document, error) {
	doc, ok := a.Documents[id]
	if !ok || !can(user, actionRead, doc) {
		// ErrForbidden would reveal that the document exists.
		return nil, ErrNotFound
	}
	if !can(user, act, doc) {
		return nil, ErrForbidden
	}
	return doc, nil
}

// Get returns a document, which the caller doesn't modify.
func (a *API) Get(user User, id int) (*Document, error) {
	return a.load(user, actionRead, id)
}

// Search returns IDs in ascending order. The limit is at least 1.
func (a *API) Search(user User, term string, limit int) []int {
	var ids []int
	for id, doc := range a.Documents {
		if can(user, actionRead, doc) && strings.Contains(doc.Text, term) {
			ids = append(ids, id)
		}
	}

	slices.Sort(ids)
	return ids[:min(limit, len(ids))]
}

// Delete deletes a selection, which may repeat an ID. The first bad ID determines the error.
func (a *API) Delete(user User, ids []int) error {
	// Authorize the whole selection first, so that a rejected request deletes nothing.
	for _, id := range ids {
		if _, err := a.load(user, actionDelete, id); err != nil {
			return err
		}
	}

	for _, id := range ids {
		delete(a.Documents, id)
	}
	return nil
}

// Update replaces the fields that appear in the body, which is one JSON object without null values.
func (a *API) Update(user User, id int, body []byte) error {
	doc, err := a.load(user, actionChange, id)
	if err != nil {
		return err
	}

	// Decoding into a Document would let the client set its owner (mass assignment), so only the
	// writable fields exist here. An absent one stays nil.
	var patch struct {
		Title, Text      *string
		Editors, Readers *[]int
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&patch); err != nil {
		return fmt.Errorf("%w: %w", ErrBadRequest, err)
	}

	changesSharing := patch.Editors != nil || patch.Readers != nil
	if changesSharing && !can(user, actionShare, doc) {
		return ErrForbidden
	}

	assign(&doc.Title, patch.Title)
	assign(&doc.Text, patch.Text)
	assign(&doc.Editors, patch.Editors)
	assign(&doc.Readers, patch.Readers)
	return nil
}

func assign[T any](field, value *T) {
	if value != nil {
		*field = *value
	}
}

// Attachment reads a file, such as "scans/1.png", from the document's directory.
func (a *API) Attachment(user User, id int, name string) ([]byte, error) {
	if _, err := a.load(user, actionRead, id); err != nil {
		return nil, err
	}

	// Prevent path traversal before joining, because Join would resolve ".." into another directory.
	if !fs.ValidPath(name) {
		return nil, ErrNotFound
	}

	data, err := fs.ReadFile(a.Files, path.Join("files", strconv.Itoa(id), name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	return data, err
}
