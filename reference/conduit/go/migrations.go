package main

import (
	"context"
	"embed"
	"fmt"
)

// The scripts are compiled into the program, so it can run from any directory.
//
//go:embed migrations/*.sql
var migrations embed.FS

// migrate runs the new scripts in order of their names. SQLite's user_version counts the scripts
// that have run, and it is committed together with their changes.
func (s *Store) migrate(ctx context.Context) error {
	files, err := migrations.ReadDir("migrations")
	if err != nil {
		return err
	}
	return s.Transact(ctx, func(tx *Queries) error {
		var version int
		if err := tx.db.QueryRowContext(ctx, `PRAGMA user_version`).Scan(&version); err != nil {
			return fmt.Errorf("read the schema version: %w", err)
		}
		if version >= len(files) {
			return nil
		}
		for _, file := range files[version:] {
			script, err := migrations.ReadFile("migrations/" + file.Name())
			if err != nil {
				return err
			}
			if _, err := tx.db.ExecContext(ctx, string(script)); err != nil {
				return fmt.Errorf("run migration %s: %w", file.Name(), err)
			}
		}
		// A PRAGMA can't have parameters.
		_, err := tx.db.ExecContext(ctx, fmt.Sprintf(`PRAGMA user_version = %d`, len(files)))
		return err
	})
}
