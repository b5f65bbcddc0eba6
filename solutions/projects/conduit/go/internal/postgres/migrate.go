package postgres

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
)

// migrationLock is the key of an advisory lock. Any number works if all replicas use the same one.
const migrationLock = 7_001

// Migrate runs the new scripts in the directory "migrations" of files, in order of their names.
// Each script is committed together with the record that it has run.
func (db *DB) Migrate(ctx context.Context, files fs.FS) error {
	entries, err := fs.ReadDir(files, "migrations")
	if err != nil {
		return err
	}
	for _, entry := range entries {
		script, err := fs.ReadFile(files, "migrations/"+entry.Name())
		if err != nil {
			return err
		}
		if err := db.applyWithRetries(ctx, entry.Name(), string(script)); err != nil {
			return fmt.Errorf("run %s: %w", entry.Name(), err)
		}
	}
	return nil
}

// applyWithRetries pauses after a lock timeout, so that the queries that it blocked can run.
func (db *DB) applyWithRetries(ctx context.Context, name, script string) error {
	for {
		err := db.applyMigration(ctx, name, script)
		if !HasCode(err, LockNotAvailable) && !HasCode(err, DeadlockDetected) {
			return err
		}
		slog.Warn("migration could not get a lock", "migration", name)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(db.config.MigrationLockTimeout):
		}
	}
}

func (db *DB) applyMigration(ctx context.Context, name, script string) error {
	return db.Transact(ctx, func(tx pgx.Tx) error {
		// The lock comes first, because even CREATE TABLE IF NOT EXISTS can fail in a race. It ends
		// with the transaction, so a replica that is killed leaves nothing to clean up.
		if _, err := tx.Exec(ctx, `SELECT pg_advisory_xact_lock($1)`, migrationLock); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, `CREATE TABLE IF NOT EXISTS schema_migrations (name TEXT PRIMARY KEY)`)
		if err != nil {
			return err
		}
		inserted, err := tx.Exec(ctx, `INSERT INTO schema_migrations VALUES ($1) ON CONFLICT DO NOTHING`, name)
		if err != nil || inserted.RowsAffected() == 0 {
			return err
		}
		// This is SET LOCAL with a parameter. A plain SET would stay on the pooled connection.
		timeout := strconv.FormatInt(db.config.MigrationLockTimeout.Milliseconds(), 10)
		if _, err := tx.Exec(ctx, `SELECT set_config('lock_timeout', $1, true)`, timeout); err != nil {
			return err
		}
		// Without arguments, pgx uses the simple protocol, which allows several statements.
		_, err = tx.Exec(ctx, script)
		return err
	})
}
