// Package ledger is an append-only, double-entry ledger. Its writes take a pgx.Tx, so that they
// commit together with the change that caused them.
package ledger

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"conduit/internal/contract"
	"conduit/internal/postgres"
)

// A payee's ID can't contain a colon, so it never collides with these.
const (
	providerAccount = "system:provider"
	feesAccount     = "system:fees"
	payoutsAccount  = "system:payouts"
)

// Type says why money moved.
type Type string

const (
	TypePayment    Type = "payment"
	TypePayout     Type = "payout"
	TypeRefund     Type = "refund"
	TypeChargeback Type = "chargeback"
)

// Key identifies a ledger transaction.
type Key struct {
	Type      Type   `json:"type"`
	Reference string `json:"reference"`
}

// Entry is one account's part of a ledger transaction.
type Entry struct {
	Key
	Amount int64 `json:"amount"`
}

// postings holds the amount that a ledger transaction adds to each account.
type postings map[string]int64

// RecordPayment credits the payee, less a fee in basis points.
func RecordPayment(ctx context.Context, tx pgx.Tx, p contract.PaymentRequest, feeBPS int64) error {
	key := Key{TypePayment, p.ID}
	if created, err := create(ctx, tx, key); err != nil || !created {
		return err
	}
	// Adding half of the divisor rounds half a cent up, without floating point.
	fee := (p.Amount*feeBPS + 5_000) / 10_000
	return post(ctx, tx, key, postings{providerAccount: -p.Amount, p.Payee: p.Amount - fee, feesAccount: fee})
}

// Reverse undoes a payment, and reports false if that has already happened. It negates the original
// entries instead of computing them again, because the fee may have changed since.
func Reverse(ctx context.Context, tx pgx.Tx, reason Type, paymentID string) (bool, error) {
	key := Key{reason, paymentID}
	if created, err := create(ctx, tx, key); err != nil || !created {
		return false, err
	}
	amounts, err := readPostings(ctx, tx, Key{TypePayment, paymentID})
	if err != nil {
		return false, err
	}
	for account, amount := range amounts {
		amounts[account] = -amount
	}
	return true, post(ctx, tx, key, amounts)
}

// HasChargeback reports whether a chargeback has reversed the payment.
func HasChargeback(ctx context.Context, tx pgx.Tx, paymentID string) (bool, error) {
	amounts, err := readPostings(ctx, tx, Key{TypeChargeback, paymentID})
	return len(amounts) > 0, err
}

// Entries returns an account's entries, oldest first.
func Entries(ctx context.Context, db postgres.Querier, account string) ([]Entry, error) {
	scan := func(row pgx.Row) (e Entry, err error) {
		err = row.Scan(&e.Type, &e.Reference, &e.Amount)
		return e, err
	}
	const query = `SELECT type, reference, amount FROM ledger.entries WHERE account = $1 ORDER BY id`
	entries, err := postgres.QueryAll(ctx, db, scan, query, postgres.SearchText(account))
	if err != nil {
		return nil, fmt.Errorf("list entries: %w", err)
	}
	return entries, nil
}

// create inserts a ledger transaction and reports whether it is new. If a duplicate is in progress,
// PostgreSQL waits for it to commit or roll back.
func create(ctx context.Context, tx pgx.Tx, key Key) (bool, error) {
	const query = `INSERT INTO ledger.transactions (type, reference) VALUES ($1, $2) ON CONFLICT DO NOTHING`
	inserted, err := tx.Exec(ctx, query, key.Type, key.Reference)
	if err != nil {
		return false, fmt.Errorf("insert ledger transaction: %w", err)
	}
	return inserted.RowsAffected() == 1, nil
}

// post adds the entries of a new ledger transaction, and updates the balances.
func post(ctx context.Context, tx pgx.Tx, key Key, amounts postings) error {
	var batch pgx.Batch
	var sum int64
	// A map's order is random, and two writers that lock balances in different orders can deadlock.
	for _, account := range slices.Sorted(maps.Keys(amounts)) {
		amount := amounts[account]
		batch.Queue(`INSERT INTO ledger.entries (type, reference, account, amount) VALUES ($1, $2, $3, $4)`,
			key.Type, key.Reference, account, amount)
		batch.Queue(addToBalance, account, amount)
		sum += amount
	}
	if sum != 0 {
		return fmt.Errorf("the entries of %v sum to %d", key, sum)
	}
	if err := tx.SendBatch(ctx, &batch).Close(); err != nil {
		return fmt.Errorf("post entries: %w", err)
	}
	return nil
}

func readPostings(ctx context.Context, tx pgx.Tx, key Key) (postings, error) {
	const query = `SELECT jsonb_object_agg(account, amount) FROM ledger.entries WHERE type = $1 AND reference = $2`
	var amounts postings
	if err := tx.QueryRow(ctx, query, key.Type, key.Reference).Scan(&amounts); err != nil {
		return nil, fmt.Errorf("read entries: %w", err)
	}
	return amounts, nil
}
