package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// TransactAs is like Transact, and also counts the write. Use it for everything that a user changes.
func (s *Store) TransactAs(ctx context.Context, userID string, fn func(tx *Queries) error) error {
	return s.Transact(ctx, func(tx *Queries) error {
		if err := fn(tx); err != nil {
			return err
		}
		// The row's lock makes a user's overlapping writes commit in the order of their counts. It
		// comes last, so that it is only held for the commit.
		_, err := tx.db.Exec(ctx, `
			INSERT INTO write_counts (user_id, writes) VALUES ($1, 1)
			ON CONFLICT (user_id) DO UPDATE SET writes = write_counts.writes + 1`, userID)
		if err != nil {
			return fmt.Errorf("count write: %w", err)
		}
		return nil
	})
}

// WriteCount returns how many of a user's writes this server has. Anonymous readers have none.
func (q *Queries) WriteCount(ctx context.Context, userID string) (int64, error) {
	if userID == "" {
		return 0, nil
	}
	var writes int64
	err := q.db.QueryRow(ctx, `SELECT writes FROM write_counts WHERE user_id = $1`, userID).Scan(&writes)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return 0, fmt.Errorf("read write count: %w", err)
	}
	return writes, nil
}
