package documents_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	. "exercises/16_security/sec_access_control/go"
	"kit/check"
)

var (
	owner  = person{User{ID: 1, Tenant: "acme"}, "the owner", "read change delete share"}
	editor = person{User{ID: 2, Tenant: "acme"}, "an editor", "read change"}
	inside = []string{"a.txt", "scans/1.png", "notes..txt", "v1../a.txt", "..a", "%2e%2e"}
)

func TestGetNeedsRead(t *testing.T) {
	for _, p := range everyone() {
		api, what := newAPI(), "Get by "+p.name
		defer check.ReportPanic(t, what)
		doc, err := api.Get(p.User, 7)
		if expectError(t, what, err, p.needs("read")); err == nil {
			check.Equal(t, what, doc, newAPI().Documents[7])
		} else {
			check.Equal(t, "the document from a rejected "+what, doc, nil)
		}
	}
}

func TestAHiddenDocumentLooksMissing(t *testing.T) {
	for _, id := range []int{5, 6} {
		api := newAPI()
		const what = "Get, Delete, Update and Attachment"
		defer check.ReportPanic(t, what+" of a hidden or missing document")
		responses := func() (messages []string) {
			_, get := api.Get(owner.User, id)
			_, attachment := api.Attachment(owner.User, id, "b.txt")
			update := api.Update(owner.User, id, []byte(`{"text": "hi"}`))
			for i, err := range []error{get, api.Delete(owner.User, []int{id}), update, attachment} {
				method := []string{"Get", "Delete", "Update", "Attachment"}[i]
				expectError(t, method+" of a hidden or missing document", err, ErrNotFound)
				messages = append(messages, err.Error())
			}
			return messages
		}
		hidden := responses()
		delete(api.Documents, id)
		check.Equal(t, what+" must respond to a hidden document as to a missing one", hidden, responses())
	}
}

func TestSearchLimitsTheReadableMatches(t *testing.T) {
	for _, p := range everyone() {
		var readable []int
		if p.may != "" {
			if readable = []int{7, 20}; p.Admin {
				readable = []int{6, 7, 20}
			}
		}
		for _, limit := range []int{10, 2, 1} {
			what := fmt.Sprintf("Search with limit %d by %s\nOf the matches 5, 6, 7 and 20, they may read %v.",
				limit, p.name, readable)
			defer check.ReportPanic(t, what)
			for range 5 { // The result may depend on the order of the map.
				check.Equal(t, what, newAPI().Search(p.User, "plan", limit), readable[:min(limit, len(readable))])
			}
		}
	}
}

func expectDelete(t *testing.T, p person, expected error, ids ...int) {
	api, what := newAPI(), fmt.Sprintf("Delete(%v) by %s", ids, p.name)
	defer check.ReportPanic(t, what)
	left := slices.DeleteFunc([]int{5, 6, 7, 8, 20}, func(id int) bool {
		return expected == nil && slices.Contains(ids, id)
	})
	expectError(t, what, api.Delete(p.User, ids), expected)
	check.Equal(t, "the documents left after "+what, slices.Sorted(maps.Keys(api.Documents)), left)
}

func TestDeleteChecksTheWholeSelectionFirst(t *testing.T) {
	for _, p := range everyone() {
		expectDelete(t, p, p.needs("delete"), 7)
	}
	p := person{User: owner.User, name: "a user who owns 7 and 20, edits 8, and can't read any other"}
	expectDelete(t, p, ErrForbidden, 7, 8, 20)
	expectDelete(t, p, ErrForbidden, 8, 99, 6)
	expectDelete(t, p, ErrNotFound, 7, 99, 8)
	expectDelete(t, p, ErrNotFound, 7, 20, 5)
	expectDelete(t, p, nil, 7, 20, 7)
	expectDelete(t, p, nil)
}

// expectUpdate accepts any of the expected errors.
func expectUpdate(t *testing.T, p person, body string, expected ...error) {
	api, after, what := newAPI(), newAPI().Documents[7], fmt.Sprintf("Update with %s by %s", body, p.name)
	defer check.ReportPanic(t, what)
	err := api.Update(p.User, 7, []byte(body))
	if !slices.ContainsFunc(expected, func(e error) bool { return errors.Is(err, e) }) {
		expectError(t, what, err, expected[0])
	}
	if err == nil {
		json.Unmarshal([]byte(body), after)
	}
	check.Equal(t, "the document after "+what, api.Documents[7], after)
}

func TestUpdateNeedsChangeOrShare(t *testing.T) {
	for _, p := range everyone() {
		for _, body := range []string{`{"text": "hi"}`, `{"title": "", "text": ""}`, `{}`,
			`{"title": "tenant", "text": "readers"}`} {
			expectUpdate(t, p, body, p.needs("change"))
		}
		for _, body := range []string{`{"readers": [8]}`, `{"text": "hi", "editors": [8], "title": "Q2"}`,
			`{"readers": []}`, `{"editors": []}`, `{"readers": [4, 3]}`} {
			expectUpdate(t, p, body, p.needs("share"))
		}
	}
	for _, body := range []string{`{"Readers": [8]}`, `{"EDITORS": [8]}`, `{"readerſ": [8]}`} {
		expectUpdate(t, editor, body, ErrForbidden, ErrBadRequest)
	}
}

func TestUpdateRejectsOtherFieldsAndWrongTypes(t *testing.T) {
	for _, p := range everyone() {
		for _, field := range []string{`"owner": 2`, `"tenant": "x"`, `"Tenant": "x"`, `"\u006fwner": 2`,
			`"owner": 1`, `"color": "red"`, `"title": 5`} {
			expectUpdate(t, p, `{"text": "hi", `+field+`}`, cmp.Or(p.needs("change"), ErrBadRequest))
		}
	}
	for range 30 { // The result may depend on the order of a map.
		for _, body := range []string{`{"readers": [8], "owner": 2}`, `{"editors": [8], "text": 5}`,
			`{"title": "Q2", "readers": [8, "x"]}`} {
			expectUpdate(t, owner, body, ErrBadRequest)
		}
	}
}

func expectAttachment(t *testing.T, p person, name string, expected error) {
	what := fmt.Sprintf("Attachment(7, %q) by %s", name, p.name)
	defer check.ReportPanic(t, what)
	data, err := newAPI().Attachment(p.User, 7, name)
	if expected != nil {
		name = ""
	}
	check.Equal(t, "the data and error from "+what, []any{string(data), err}, []any{name, expected})
}

func TestAnAttachmentStaysInItsDirectory(t *testing.T) {
	for _, p := range everyone() {
		expectAttachment(t, p, "a.txt", p.needs("read"))
	}
	for _, name := range []string{"b.txt", "../5/b.txt", "....//5/b.txt", "../70/b.txt", "scans/../../b.txt",
		"./../../b.txt", "../../../b.txt", "/files/5/b.txt", "/../5/b.txt", "..", "../a.txt", "%2e%2e/b.txt"} {
		expectAttachment(t, owner, name, ErrNotFound)
	}
	for _, name := range inside {
		expectAttachment(t, owner, name, nil)
	}
}

// A person's permissions apply to documents 7 and 20.
type person struct {
	User
	name, may string
}

func everyone() []person {
	people := []person{owner, editor,
		{User{ID: 3, Tenant: "acme"}, "a reader", "read"},
		{User{ID: 4, Tenant: "acme"}, "a user in both Editors and Readers", "read change"},
		{User{ID: 0, Tenant: "acme"}, "an unrelated user", ""}}
	for _, p := range people {
		p.Admin = true
		people = append(people, person{p.User, p.name + " who is an admin", p.may + " read delete"})
	}
	for _, p := range people {
		for _, p.Tenant = range []string{"acme2", "ACME", ""} {
			name := fmt.Sprintf("a user of tenant %q with the same ID as %s at acme", p.Tenant, p.name)
			people = append(people, person{p.User, name, ""})
		}
		p.Tenant, p.Suspended = "acme", true
		people = append(people, person{p.User, p.name + ", but suspended", ""})
	}
	return people
}

// needs returns the error that the person should get for an action.
func (p person) needs(permission string) error {
	if p.may == "" {
		return ErrNotFound
	}
	if !strings.Contains(p.may, permission) {
		return ErrForbidden
	}
	return nil
}

func newAPI() *API {
	files := fstest.MapFS{}
	for _, name := range inside {
		files["files/7/"+name] = &fstest.MapFile{Data: []byte(name)}
	}
	for _, name := range []string{"files/5/b.txt", "files/70/b.txt", "files/b.txt", "b.txt"} {
		files[name] = &fstest.MapFile{Data: []byte("the private file " + name)}
	}
	shared := func() *Document {
		return &Document{Tenant: "acme", Owner: 1, Editors: []int{4, 2}, Readers: []int{4, 3},
			Title: "Q1", Text: "a plan"}
	}
	return &API{Files: files, Documents: map[int]*Document{
		5: {Tenant: "globex", Owner: 1, Text: "a plan"}, 6: {Tenant: "acme", Owner: 9, Text: "a plan"},
		7: shared(), 8: {Tenant: "acme", Owner: 9, Editors: []int{1}, Text: "a memo"}, 20: shared()}}
}

func expectError(t *testing.T, what string, actual, expected error) {
	check.ErrorIs(t, "the error from "+what, actual, expected)
}
