// Package store has the schema of the payments service, and the state transitions of a payment.
package store

import (
	"context"
	"embed"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/payments/ledger"
	"conduit/internal/postgres"
)

//go:embed migrations/*.sql
var migrations embed.FS

// Migrate brings the schema up to date.
func Migrate(ctx context.Context, db *postgres.DB) error {
	return db.Migrate(ctx, migrations)
}

var (
	ErrNotFound = errors.New("payment not found")
	ErrConflict = errors.New("the ID belongs to another payment")
)

// Status is the state of a payment, which only moves forward.
type Status string

const (
	Pending   Status = "pending"
	Succeeded Status = "succeeded"
	Failed    Status = "failed"
	Refunding Status = "refunding"
	Refunded  Status = "refunded"
)

// Payment is a recorded request and its progress.
type Payment struct {
	contract.PaymentRequest
	Status   Status
	ChargeID string // Empty until the provider has responded.
	RefundID string
	Attempt  int64
}

// Store is the database of the payments service. It is safe for concurrent use.
type Store struct {
	db     *postgres.DB
	feeBPS int64
}

func New(db *postgres.DB, feeBPS int64) *Store {
	return &Store{db: db, feeBPS: feeBPS}
}

const columns = `id, payer, payee, amount, method, status, charge_id, refund_id, attempts`

func scanPayment(row pgx.Row) (Payment, error) {
	var p Payment
	err := row.Scan(&p.ID, &p.Payer, &p.Payee, &p.Amount, &p.Method, &p.Status, &p.ChargeID, &p.RefundID, &p.Attempt)
	if errors.Is(err, pgx.ErrNoRows) {
		return Payment{}, ErrNotFound
	}
	if err != nil {
		return Payment{}, fmt.Errorf("read payment: %w", err)
	}
	return p, nil
}

func (s *Store) Payment(ctx context.Context, id string) (Payment, error) {
	const query = `SELECT ` + columns + ` FROM payments WHERE id = $1`
	return scanPayment(s.db.QueryRow(ctx, query, postgres.SearchText(id)))
}

// All returns every payment, by ID.
func (s *Store) All(ctx context.Context) (map[string]Payment, error) {
	rows, err := postgres.QueryAll(ctx, s.db, scanPayment, `SELECT `+columns+` FROM payments`)
	if err != nil {
		return nil, fmt.Errorf("list payments: %w", err)
	}
	byID := make(map[string]Payment, len(rows))
	for _, p := range rows {
		byID[p.ID] = p
	}
	return byID, nil
}

// Create records a payment, or returns the one that an identical request has recorded.
func (s *Store) Create(ctx context.Context, req contract.PaymentRequest) (p Payment, created bool, err error) {
	inserted, err := s.db.Exec(ctx, `
		INSERT INTO payments (id, payer, payee, amount, method) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT DO NOTHING`,
		req.ID, req.Payer, req.Payee, req.Amount, req.Method)
	if err != nil {
		return Payment{}, false, fmt.Errorf("insert payment: %w", err)
	}
	if inserted.RowsAffected() == 1 {
		return Payment{PaymentRequest: req, Status: Pending}, true, nil
	}
	p, err = s.Payment(ctx, req.ID)
	if err == nil && p.PaymentRequest != req {
		return Payment{}, false, ErrConflict
	}
	return p, false, err
}

// change runs fn in a transaction that has locked the payment. Responses and webhooks race with
// each other, so every transition has to check the status under this lock.
func (s *Store) change(ctx context.Context, id string, fn func(pgx.Tx, Payment) error) error {
	return s.db.Transact(ctx, func(tx pgx.Tx) error {
		const query = `SELECT ` + columns + ` FROM payments WHERE id = $1 FOR UPDATE`
		p, err := scanPayment(tx.QueryRow(ctx, query, postgres.SearchText(id)))
		if err != nil {
			return err
		}
		return fn(tx, p)
	})
}

// Settle records the outcome of a pending payment's charge. Repeating it changes nothing.
func (s *Store) Settle(ctx context.Context, id, chargeID string, outcome Status) error {
	return s.change(ctx, id, func(tx pgx.Tx, p Payment) error {
		if p.Status != Pending {
			return nil
		}
		const query = `UPDATE payments SET status = $2, charge_id = $3, next_call_at = NULL WHERE id = $1`
		if _, err := tx.Exec(ctx, query, id, outcome, chargeID); err != nil {
			return fmt.Errorf("settle payment: %w", err)
		}
		if outcome == Failed {
			return events.Enqueue(ctx, tx, contract.PaymentFailed, contract.PaymentRef{ID: id})
		}
		if err := ledger.RecordPayment(ctx, tx, p.PaymentRequest, s.feeBPS); err != nil {
			return err
		}
		return events.Enqueue(ctx, tx, contract.PaymentSucceeded, contract.PaymentRef{ID: id})
	})
}
