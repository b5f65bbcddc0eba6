// This file is added to Conduit's Go reference as of the end of part 1.
package main

import (
	"database/sql"
	_ "embed"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

//go:embed conduit.sql
var releasedDump string

func TestReleasedDatabase(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	db, err := sql.Open("sqlite3", filepath.Join(dir, "conduit.db"))
	must(err)
	_, err = db.Exec(releasedDump)
	must(err)
	must(db.Close())

	store, err := openStore(t.Context(), dir)
	must(err)
	defer store.Close()
	app := &App{
		config:    Config{MaxBodyBytes: 1024},
		store:     store,
		passwords: newPasswordHasher(false),
		logins:    newLoginLimiter(5, time.Minute),
	}
	expect := func(method, path, body, want string) {
		t.Helper()
		response := httptest.NewRecorder()
		app.routes().ServeHTTP(response, httptest.NewRequest(method, path, strings.NewReader(body)))
		if !strings.Contains(response.Body.String(), want) {
			t.Errorf("%s %s: %s doesn't contain %s", method, path, response.Body, want)
		}
	}
	// These requests must not wait for the writer, which this transaction holds.
	must(store.Transact(t.Context(), func(*Queries) error {
		const login = `{"user": {"email": "ada@example.com", "password": `
		expect("POST", "/api/users/login", login+`"correct horse"}}`, `"username":"ada"`)
		expect("POST", "/api/users/login", login+`"wrong horse"}}`, "are invalid")
		expect("GET", "/api/articles/hello-ogus4r67u37d", "", `"tagList":["go"]`)
		expect("GET", "/api/articles/hello-ogus4r67u37d/comments", "", `"comments":[]`)
		return nil
	}))
}
