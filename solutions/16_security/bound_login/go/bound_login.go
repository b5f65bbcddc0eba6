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
	const query = "SELECT id FROM users WHERE name = ? AND password = ?"
	err = db.QueryRowContext(ctx, query, name, password).Scan(&id)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, ErrBadLogin
	}
	return id, err
}
