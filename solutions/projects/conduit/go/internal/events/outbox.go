package events

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/config"
	"conduit/internal/contract"
	"conduit/internal/postgres"
)

// Enqueue must run in the transaction that makes the change that the event reports.
func Enqueue(ctx context.Context, tx postgres.Querier, event contract.Event, body any) error {
	const query = `INSERT INTO event_outbox (routing_key, body) VALUES ($1, $2)`
	if _, err := tx.Exec(ctx, query, event, body); err != nil {
		return fmt.Errorf("enqueue %s: %w", event, err)
	}
	return nil
}

// Outbox reads the table event_outbox, which each service has in its own database.
type Outbox struct {
	db     postgres.Querier
	config config.Outbox
}

func NewOutbox(db postgres.Querier, cfg config.Outbox) *Outbox {
	return &Outbox{db: db, config: cfg}
}

// sendNext leases an event, and deletes it once send has succeeded. It reports whether one was due.
func (o *Outbox) sendNext(ctx context.Context, send func(key string, body []byte) error) (bool, error) {
	var (
		id   int64
		key  string
		body []byte
	)
	err := o.db.QueryRow(ctx, `
		UPDATE event_outbox SET available_at = now() + $1
		WHERE id = (
			SELECT id FROM event_outbox WHERE available_at <= now()
			ORDER BY available_at LIMIT 1 FOR UPDATE SKIP LOCKED)
		RETURNING id, routing_key, body`,
		o.config.Lease).Scan(&id, &key, &body)
	if errors.Is(err, pgx.ErrNoRows) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("claim event: %w", err)
	}
	if sendErr := send(key, body); sendErr != nil {
		_, err := o.db.Exec(ctx, `UPDATE event_outbox SET available_at = now() + $1 WHERE id = $2`, o.config.Retry, id)
		return true, errors.Join(sendErr, err)
	}
	// If this fails, the event is sent again after the lease, and its consumer ignores the duplicate.
	if _, err := o.db.Exec(ctx, `DELETE FROM event_outbox WHERE id = $1`, id); err != nil {
		return true, fmt.Errorf("delete event: %w", err)
	}
	return true, nil
}
