package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/payments/ledger"
)

var ErrNotRefundable = errors.New("the payment can't be refunded")

// StartRefund puts a succeeded payment back in the work queue. Repeating it changes nothing.
func (s *Store) StartRefund(ctx context.Context, id string) error {
	return s.change(ctx, id, func(tx pgx.Tx, p Payment) error {
		switch p.Status {
		case Refunding, Refunded:
			return nil
		case Pending, Failed:
			return ErrNotRefundable
		}
		// After a chargeback, the payer already has the money, so a person has to look at the request.
		chargedBack, err := ledger.HasChargeback(ctx, tx, id)
		if err != nil {
			return err
		}
		if chargedBack {
			return ErrNotRefundable
		}
		const query = `UPDATE payments SET status = $2, next_call_at = now() WHERE id = $1`
		if _, err := tx.Exec(ctx, query, id, Refunding); err != nil {
			return fmt.Errorf("start refund: %w", err)
		}
		return nil
	})
}

// FinishRefund records that the provider has made a refund that we requested.
func (s *Store) FinishRefund(ctx context.Context, id, refundID string) error {
	return s.change(ctx, id, func(tx pgx.Tx, p Payment) error {
		if p.Status != Refunding {
			return nil
		}
		const query = `UPDATE payments SET status = $2, refund_id = $3, next_call_at = NULL WHERE id = $1`
		if _, err := tx.Exec(ctx, query, id, Refunded, refundID); err != nil {
			return fmt.Errorf("finish refund: %w", err)
		}
		if _, err := ledger.Reverse(ctx, tx, ledger.TypeRefund, id); err != nil {
			return err
		}
		return events.Enqueue(ctx, tx, contract.PaymentRefunded, contract.PaymentRef{ID: id})
	})
}

// ApplyChargeback reverses a succeeded payment of this amount, and reports whether this call did so.
func (s *Store) ApplyChargeback(ctx context.Context, id string, amount int64) (reversed bool, err error) {
	err = s.change(ctx, id, func(tx pgx.Tx, p Payment) (err error) {
		if p.Status == Succeeded && p.Amount == amount {
			reversed, err = ledger.Reverse(ctx, tx, ledger.TypeChargeback, id)
		}
		return err
	})
	return reversed, err
}
