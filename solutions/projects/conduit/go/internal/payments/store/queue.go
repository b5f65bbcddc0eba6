package store

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Claim hides the payment that has been due the longest from other instances, until the lease ends.
// It reports whether there was one.
func (s *Store) Claim(ctx context.Context, lease time.Duration) (Payment, bool, error) {
	p, err := scanPayment(s.db.QueryRow(ctx, `
		UPDATE payments SET next_call_at = now() + $1, attempts = attempts + 1
		WHERE id = (
			SELECT id FROM payments WHERE next_call_at <= now()
			ORDER BY next_call_at LIMIT 1 FOR UPDATE SKIP LOCKED)
		RETURNING `+columns, lease))
	if errors.Is(err, ErrNotFound) {
		return Payment{}, false, nil
	}
	return p, err == nil, err
}

// Reschedule ends a lease, and saves the IDs that the provider has assigned. It does nothing if a
// webhook has settled the payment in the meantime, or if the payment has been claimed again.
func (s *Store) Reschedule(ctx context.Context, p Payment, delay time.Duration) error {
	_, err := s.db.Exec(ctx, `
		UPDATE payments SET next_call_at = now() + $4, charge_id = $5, refund_id = $6
		WHERE id = $1 AND status = $2 AND attempts = $3`,
		p.ID, p.Status, p.Attempt, delay, p.ChargeID, p.RefundID)
	if err != nil {
		return fmt.Errorf("reschedule payment: %w", err)
	}
	return nil
}
