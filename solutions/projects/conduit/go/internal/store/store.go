// Package store has Conduit's schema and all of its queries.
package store

import (
	"context"
	"embed"
	"encoding/json"
	"time"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

// The scripts are compiled into the program, so it can run from any directory.
//
//go:embed migrations/*.sql
var migrations embed.FS

// Migrate brings the schema up to date.
func Migrate(ctx context.Context, db *postgres.DB) error {
	return db.Migrate(ctx, migrations)
}

// Queries runs the service's SQL, either directly or as part of a transaction.
type Queries struct {
	db postgres.Querier
}

// Store is Conduit's database. It is safe for concurrent use.
type Store struct {
	Queries
	pool *postgres.DB
}

func New(db *postgres.DB) *Store {
	return &Store{Queries: Queries{db: db}, pool: db}
}

// Transact runs fn in a transaction, and commits it unless fn returns an error. The transaction
// holds a connection, so fn must use tx instead of the store, and never wait for a client.
func (s *Store) Transact(ctx context.Context, fn func(tx *Queries) error) error {
	return s.pool.Transact(ctx, func(tx pgx.Tx) error { return fn(&Queries{db: tx}) })
}

// Read runs fn on a consistent snapshot of the data.
func (s *Store) Read(ctx context.Context, fn func(tx *Queries) error) error {
	return s.pool.Read(ctx, func(tx pgx.Tx) error { return fn(&Queries{db: tx}) })
}

// Timestamp is a time whose JSON is in UTC with milliseconds. A time.Time would use the local time
// zone, and drop trailing zeros.
type Timestamp struct {
	time.Time
}

func (t Timestamp) MarshalJSON() ([]byte, error) {
	return json.Marshal(t.UTC().Format("2006-01-02T15:04:05.000Z"))
}
