package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// ErrUnavailable means that there was no connection, or that it was lost. A write may have been
// committed anyway, so it isn't safe to retry.
var ErrUnavailable = errors.New("the database is unavailable")

// WithConn lends fn a connection from the pool.
func (db *DB) WithConn(ctx context.Context, fn func(conn *pgxpool.Conn) error) error {
	conn, err := db.acquire(ctx)
	if err != nil {
		return err
	}
	defer conn.Release()
	return classify(conn, fn(conn))
}

// acquire limits the wait for a connection. pgxpool has no setting for that, and a deadline on a
// query's context would also limit how long the statement may run.
func (db *DB) acquire(ctx context.Context) (*pgxpool.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, db.config.Timeout)
	defer cancel()
	conn, err := db.pool.Acquire(ctx)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return conn, nil
}

// classify recognizes a lost connection. That can be an EOF, a network error or a FATAL message
// such as 57P01, but pgx closes the connection after all of them.
func classify(conn *pgxpool.Conn, err error) error {
	if err != nil && conn.Conn().IsClosed() {
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return err
}

// Exec runs a statement outside a transaction.
func (db *DB) Exec(ctx context.Context, query string, args ...any) (tag pgconn.CommandTag, err error) {
	err = db.WithConn(ctx, func(conn *pgxpool.Conn) error {
		tag, err = conn.Exec(ctx, query, args...)
		return err
	})
	return tag, err
}

// QueryRow returns a row whose Scan method runs the query.
func (db *DB) QueryRow(ctx context.Context, query string, args ...any) pgx.Row {
	return rowFunc(func(dest ...any) error {
		return db.WithConn(ctx, func(conn *pgxpool.Conn) error {
			return conn.QueryRow(ctx, query, args...).Scan(dest...)
		})
	})
}

type rowFunc func(dest ...any) error

func (f rowFunc) Scan(dest ...any) error {
	return f(dest...)
}

// Query returns rows that hold a connection until the caller closes them.
func (db *DB) Query(ctx context.Context, query string, args ...any) (pgx.Rows, error) {
	conn, err := db.acquire(ctx)
	if err != nil {
		return nil, err
	}
	rows, err := conn.Query(ctx, query, args...)
	if err != nil {
		defer conn.Release()
		return nil, classify(conn, err)
	}
	return &pooledRows{Rows: rows, conn: conn}, nil
}

type pooledRows struct {
	pgx.Rows
	conn *pgxpool.Conn // nil after Close
	err  error
}

func (r *pooledRows) Err() error {
	if r.conn == nil {
		return r.err
	}
	return classify(r.conn, r.Rows.Err())
}

func (r *pooledRows) Close() {
	if r.conn == nil {
		return
	}
	r.Rows.Close()
	r.err = r.Err()
	r.conn.Release()
	r.conn = nil
}
