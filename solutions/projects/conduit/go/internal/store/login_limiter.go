package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

// LoginLimiter slows down password guessing with a fixed-window rate limit for each email.
// All replicas share its counts, and use the database's clock.
type LoginLimiter struct {
	db           postgres.Querier
	limit        int64
	windowLength time.Duration
}

func NewLoginLimiter(s *Store, limit int64, windowLength time.Duration) *LoginLimiter {
	return &LoginLimiter{db: s.db, limit: limit, windowLength: windowLength}
}

// Check returns how long the client must wait, or 0 if it may try to log in.
func (l *LoginLimiter) Check(ctx context.Context, email string) (time.Duration, error) {
	var wait time.Duration
	err := l.db.QueryRow(ctx, `
		SELECT window_ends - now() FROM login_failures
		WHERE email = lower($1 COLLATE "C") AND failures >= $2 AND window_ends > now()`,
		email, l.limit).Scan(&wait)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return 0, fmt.Errorf("check failed logins: %w", err)
	}
	return min(wait, l.windowLength), nil
}

// Record counts a failure, or clears the count after a success. It also repeats Check and returns
// that result, because concurrent guesses can all pass Check while their passwords are being hashed.
// A guess over the limit must not learn whether it was right.
func (l *LoginLimiter) Record(ctx context.Context, email string, succeeded bool) (time.Duration, error) {
	if !succeeded {
		return l.recordFailure(ctx, email)
	}
	_, err := l.db.Exec(ctx,
		`DELETE FROM login_failures WHERE email = lower($1 COLLATE "C") AND failures < $2`, email, l.limit)
	if err != nil {
		return 0, fmt.Errorf("clear failed logins: %w", err)
	}
	return l.Check(ctx, email)
}

// recordFailure increments and reads the count in one statement, so each guess gets its own number.
func (l *LoginLimiter) recordFailure(ctx context.Context, email string) (time.Duration, error) {
	var failures int64
	var wait time.Duration
	err := l.db.QueryRow(ctx, `
		INSERT INTO login_failures AS f (email, failures, window_ends)
		VALUES (lower($1 COLLATE "C"), 1, now() + $2)
		ON CONFLICT (email) DO UPDATE SET
			failures = CASE WHEN f.window_ends > now() THEN f.failures + 1 ELSE 1 END,
			window_ends = CASE WHEN f.window_ends > now() THEN f.window_ends ELSE excluded.window_ends END
		RETURNING failures, window_ends - now()`,
		email, l.windowLength).Scan(&failures, &wait)
	if err != nil {
		return 0, fmt.Errorf("count failed login: %w", err)
	}
	if failures <= l.limit {
		return 0, nil
	}
	return min(wait, l.windowLength), nil
}

// Sweep removes expired windows until ctx is canceled, so that made-up emails can't fill the table.
func (l *LoginLimiter) Sweep(ctx context.Context) {
	ticker := time.NewTicker(10 * time.Minute)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if _, err := l.db.Exec(ctx, `DELETE FROM login_failures WHERE window_ends < now()`); err != nil {
				slog.Warn("could not remove expired login windows", "error", err)
			}
		}
	}
}
