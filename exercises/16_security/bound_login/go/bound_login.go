// # Fix a SQL injection in a login query
//
// O'Brien cannot log in, and anyone who types `ann' --` is logged in as ann. This is the vulnerable
// code. Write `Login` to replace it.
//
// ```go
// query := "SELECT id FROM users WHERE name = '" + name + "' AND password = '" + password + "'"
// err = db.QueryRowContext(ctx, query).Scan(&id) // sql.ErrNoRows if no row matches
// ```
//
// Names are unique, and names and passwords may contain any character. (The table stores passwords
// in plaintext, which a real service must never do.)
//
// 1. Return the ID of the user with exactly this name and exactly this password.
// 2. If there is no such user, return `ErrBadLogin`.
// 3. Return any other database error to the caller.
// 4. Your SQL text never changes, so values reach the database only as bound parameters.
//
// Example: "O'Brien" with the password "z3" is user 3, and "ann' --" gets `ErrBadLogin`.
//
// How it's tested: Go doesn't come with a SQL driver, so `db` is an in-memory fake that runs simple
// `SELECT` statements and records them. Its placeholder is `?`, as in SQLite.

package login

import (
	"context"
	"database/sql"
	"errors"
)

// ErrBadLogin doesn't reveal whether the name exists.
var ErrBadLogin = errors.New("wrong name or password")

// Login returns a user's ID. Its query is canceled along with ctx.
func Login(ctx context.Context, db *sql.DB, name, password string) (id int64, err error) {
	panic("step 1: run the same query with bound parameters")
}
