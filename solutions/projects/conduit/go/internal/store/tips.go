package store

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/postgres"
)

// TipStatus is the state of a tip, which only moves forward.
type TipStatus string

const (
	TipPending   TipStatus = "pending"
	TipSucceeded TipStatus = "succeeded"
	TipFailed    TipStatus = "failed"
	TipRefunding TipStatus = "refunding"
	TipRefunded  TipStatus = "refunded"
)

type Tip struct {
	ID      string    `json:"id"`
	Amount  int64     `json:"amount"`
	Status  TipStatus `json:"status"`
	Article *string   `json:"article"` // The current slug, or nil after a deletion.
}

// TipRequest holds the values that a retry has to repeat.
type TipRequest struct {
	Slug   string
	Amount int64
	Method string
}

// Tip only finds the payer's own tips.
func (q *Queries) Tip(ctx context.Context, id, payerID string) (Tip, error) {
	tip := Tip{ID: id}
	err := q.db.QueryRow(ctx, `
		SELECT amount, status, slug FROM tips LEFT JOIN articles ON articles.id = article_id
		WHERE tips.id = $1 AND payer_id = $2`,
		postgres.SearchText(id), payerID).Scan(&tip.Amount, &tip.Status, &tip.Article)
	if errors.Is(err, pgx.ErrNoRows) {
		return Tip{}, ErrTipNotFound
	}
	if err != nil {
		return Tip{}, fmt.Errorf("find tip: %w", err)
	}
	return tip, nil
}

// CreateTipOnce creates a tip and its event, or returns the tip that an earlier request with this
// key created. It must run in a transaction.
func (q *Queries) CreateTipOnce(ctx context.Context, payerID, key string, req TipRequest) (Tip, error) {
	// An unused key has no row to lock, so requests take turns on the payer's row instead.
	if _, err := q.lockUser(ctx, payerID); err != nil {
		return Tip{}, err
	}
	var id string
	var original TipRequest
	err := q.db.QueryRow(ctx,
		`SELECT id, requested_slug, amount, method FROM tips WHERE payer_id = $1 AND key = $2`,
		payerID, []byte(key)).Scan(&id, &original.Slug, &original.Amount, &original.Method)
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return q.createTip(ctx, payerID, key, req)
	case err != nil:
		return Tip{}, fmt.Errorf("find idempotency key: %w", err)
	case original != req:
		return Tip{}, ErrKeyReused
	default:
		return q.Tip(ctx, id, payerID)
	}
}

func (q *Queries) createTip(ctx context.Context, payerID, key string, req TipRequest) (Tip, error) {
	// Without the lock, a concurrent deletion would make the insert violate its foreign key.
	article, err := q.LockArticle(ctx, req.Slug, payerID)
	if err != nil {
		return Tip{}, err
	}
	if article.Author.ID == payerID {
		return Tip{}, ErrOwnArticle
	}
	tip := Tip{ID: rand.Text(), Amount: req.Amount, Status: TipPending, Article: &article.Slug}
	_, err = q.db.Exec(ctx, `
		INSERT INTO tips (id, payer_id, key, requested_slug, amount, method, article_id)
		VALUES ($1, $2, $3, $4, $5, $6, $7)`,
		tip.ID, payerID, []byte(key), req.Slug, req.Amount, req.Method, article.ID)
	if err != nil {
		return Tip{}, fmt.Errorf("insert tip: %w", err)
	}
	return tip, events.Enqueue(ctx, q.db, contract.TipRequested, contract.PaymentRequest{
		ID: tip.ID, Payer: payerID, Payee: article.Author.ID, Amount: req.Amount, Method: req.Method,
	})
}

// CompleteTip is the saga's last step, after the payment has succeeded. If the article is gone, it
// compensates by requesting a refund.
func (s *Store) CompleteTip(ctx context.Context, payment contract.PaymentRef) error {
	return s.Transact(ctx, func(tx *Queries) error {
		// Deleting the article updates this same row, so one of the two waits for the other.
		var status TipStatus
		err := tx.db.QueryRow(ctx, `
			UPDATE tips SET status = CASE WHEN article_id IS NULL THEN $3 ELSE $4 END
			WHERE id = $1 AND status = $2 RETURNING status`,
			payment.ID, TipPending, TipRefunding, TipSucceeded).Scan(&status)
		if err != nil && !errors.Is(err, pgx.ErrNoRows) {
			return fmt.Errorf("complete tip: %w", err)
		}
		if status != TipRefunding {
			return nil
		}
		return events.Enqueue(ctx, tx.db, contract.RefundRequested, payment)
	})
}

// MarkTipRefunded records that the compensation has finished.
func (s *Store) MarkTipRefunded(ctx context.Context, payment contract.PaymentRef) error {
	return s.moveTip(ctx, payment.ID, TipRefunding, TipRefunded)
}

// FailTip records that a tip's payment has failed.
func (s *Store) FailTip(ctx context.Context, payment contract.PaymentRef) error {
	return s.moveTip(ctx, payment.ID, TipPending, TipFailed)
}

// moveTip ignores a tip in any other state, which makes duplicate and late events harmless.
func (q *Queries) moveTip(ctx context.Context, id string, from, to TipStatus) error {
	if _, err := q.db.Exec(ctx, `UPDATE tips SET status = $3 WHERE id = $1 AND status = $2`, id, from, to); err != nil {
		return fmt.Errorf("update tip: %w", err)
	}
	return nil
}
