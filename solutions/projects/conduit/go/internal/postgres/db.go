// Package postgres has the connection pool, transactions and migrations. It knows no schema.
package postgres

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"conduit/internal/config"
)

// Querier is implemented by both *DB and pgx.Tx.
type Querier interface {
	Exec(ctx context.Context, query string, args ...any) (pgconn.CommandTag, error)
	Query(ctx context.Context, query string, args ...any) (pgx.Rows, error)
	QueryRow(ctx context.Context, query string, args ...any) pgx.Row
}

// DB is a connection pool. It is safe for concurrent use.
type DB struct {
	pool   *pgxpool.Pool
	config config.Database
}

// Open creates a pool, and checks that the server accepts the login.
func Open(ctx context.Context, cfg config.Database) (*DB, error) {
	db, err := New(ctx, cfg)
	if err != nil {
		return nil, err
	}
	if err := db.pool.Ping(ctx); err != nil {
		db.Close()
		return nil, err
	}
	return db, nil
}

// New creates a pool, which doesn't connect until it is used.
func New(ctx context.Context, cfg config.Database) (*DB, error) {
	poolConfig, err := pgxpool.ParseConfig(cfg.URL)
	if err != nil {
		// pgx quotes the URL in its error, and doesn't hide a password in the query string.
		return nil, errors.New("the URL is invalid")
	}
	// The default depends on the number of cores, which says nothing about the server's limit.
	poolConfig.MaxConns = cfg.PoolSize
	// The pool keeps connecting after a request has given up, and that attempt takes up a slot.
	poolConfig.ConnConfig.ConnectTimeout = max(cfg.Timeout, 5*time.Second)
	pool, err := pgxpool.NewWithConfig(ctx, poolConfig)
	if err != nil {
		return nil, err
	}
	return &DB{pool: pool, config: cfg}, nil
}

// Close closes the connections. pgxpool waits for those that are in use, so Close gives up after a
// moment. Otherwise, a stuck query would keep the process alive after its grace period.
func (db *DB) Close() {
	closed := make(chan struct{})
	go func() {
		db.pool.Close()
		close(closed)
	}()
	select {
	case <-closed:
	case <-time.After(250 * time.Millisecond):
	}
}

// Transact runs fn in a READ COMMITTED transaction, and commits it unless fn returns an error.
// fn must only use tx, because waiting for a second connection can deadlock the pool.
func (db *DB) Transact(ctx context.Context, fn func(tx pgx.Tx) error) error {
	return db.transact(ctx, pgx.TxOptions{}, fn)
}

// Read runs fn in a read-only transaction, in which all statements see the same snapshot.
func (db *DB) Read(ctx context.Context, fn func(tx pgx.Tx) error) error {
	return db.transact(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}, fn)
}

func (db *DB) transact(ctx context.Context, options pgx.TxOptions, fn func(tx pgx.Tx) error) error {
	return db.WithConn(ctx, func(conn *pgxpool.Conn) error {
		// If a canceled request stopped waiting for its COMMIT, it could invalidate the cache before
		// the commit takes effect. The statements in fn can still be canceled.
		return pgx.BeginTxFunc(context.WithoutCancel(ctx), conn, options, fn)
	})
}
