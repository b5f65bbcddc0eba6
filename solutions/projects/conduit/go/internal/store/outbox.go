package store

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"conduit/internal/tracing"
)

// Notification is a row of the outbox that a worker has claimed.
type Notification struct {
	Key     string
	Payload json.RawMessage
	Attempt int64
	Trace   *tracing.Trace // nil if it was queued without one
}

// QueueNotification must run in the transaction that creates the comment.
func (q *Queries) QueueNotification(ctx context.Context, article Article, comment Comment) error {
	author, err := q.UserByID(ctx, article.Author.ID)
	if err != nil {
		return err
	}
	payload := map[string]any{
		"to":        author.Email,
		"article":   article.Slug,
		"commentId": comment.ID,
		"body":      comment.Body,
	}
	_, err = q.db.Exec(ctx, `INSERT INTO outbox (key, payload, trace) VALUES ($1, $2, $3)`,
		rand.Text(), payload, tracing.FromContext(ctx))
	if err != nil {
		return fmt.Errorf("queue notification: %w", err)
	}
	return nil
}

// ClaimNotification hides the notification that has been due the longest from the other workers,
// until the lease ends. It reports whether there was one.
func (q *Queries) ClaimNotification(ctx context.Context, lease time.Duration) (Notification, bool, error) {
	var n Notification
	err := q.db.QueryRow(ctx, `
		UPDATE outbox SET available_at = now() + $1, attempts = attempts + 1
		WHERE key = (
			SELECT key FROM outbox WHERE available_at <= now()
			ORDER BY available_at LIMIT 1 FOR UPDATE SKIP LOCKED)
		RETURNING key, payload, attempts, trace`,
		lease).Scan(&n.Key, &n.Payload, &n.Attempt, &n.Trace)
	if errors.Is(err, pgx.ErrNoRows) {
		return Notification{}, false, nil
	}
	if err != nil {
		return Notification{}, false, fmt.Errorf("claim notification: %w", err)
	}
	return n, true, nil
}

// RetryNotification uses the attempt as a fencing token, so a worker whose lease has expired can't
// shorten its successor's lease.
func (q *Queries) RetryNotification(ctx context.Context, n Notification, delay time.Duration) error {
	_, err := q.db.Exec(ctx,
		`UPDATE outbox SET available_at = now() + $1 WHERE key = $2 AND attempts = $3`, delay, n.Key, n.Attempt)
	if err != nil {
		return fmt.Errorf("reschedule notification: %w", err)
	}
	return nil
}

func (q *Queries) DeleteNotification(ctx context.Context, n Notification) error {
	if _, err := q.db.Exec(ctx, `DELETE FROM outbox WHERE key = $1`, n.Key); err != nil {
		return fmt.Errorf("delete notification: %w", err)
	}
	return nil
}

func (q *Queries) PendingNotifications(ctx context.Context) (int64, error) {
	var count int64
	if err := q.db.QueryRow(ctx, `SELECT COUNT(*) FROM outbox`).Scan(&count); err != nil {
		return 0, fmt.Errorf("count notifications: %w", err)
	}
	return count, nil
}
