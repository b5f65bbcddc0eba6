package postgres

import (
	"context"
	"errors"
	"strings"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// These are SQLSTATE codes.
const (
	ForeignKeyViolation = "23503"
	UniqueViolation     = "23505"
	DeadlockDetected    = "40P01"
	LockNotAvailable    = "55P03"
)

// HasCode reports whether err is an error from the server with this SQLSTATE code.
func HasCode(err error, code string) bool {
	var serverError *pgconn.PgError
	return errors.As(err, &serverError) && serverError.Code == code
}

// SearchText prepares unvalidated text for a comparison. PostgreSQL rejects NUL and invalid UTF-8,
// so such text becomes NULL, which equals nothing.
func SearchText(text string) pgtype.Text {
	return pgtype.Text{String: text, Valid: utf8.ValidString(text) && !strings.ContainsRune(text, 0)}
}

// QueryAll runs a query and converts each row with scan. Without rows, the slice is empty but not
// nil, so it is [] in JSON.
func QueryAll[T any](
	ctx context.Context, db Querier, scan func(pgx.Row) (T, error), query string, args ...any,
) ([]T, error) {
	rows, err := db.Query(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	// CollectRows checks rows.Err and closes the rows, which frees the connection.
	return pgx.CollectRows(rows, func(row pgx.CollectableRow) (T, error) { return scan(row) })
}
