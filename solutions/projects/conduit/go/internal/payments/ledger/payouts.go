package ledger

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"github.com/jackc/pgx/v5"
)

var (
	ErrPayoutConflict    = errors.New("the ID belongs to another payout")
	ErrInsufficientFunds = errors.New("the payout exceeds the balance")
)

// Payout is a withdrawal from a payee's account.
type Payout struct {
	ID      string `json:"id"`
	Account string `json:"account"`
	Amount  int64  `json:"amount"`
}

// RecordPayout reports whether the payout is new. After an error, the caller must roll tx back.
func RecordPayout(ctx context.Context, tx pgx.Tx, p Payout) (bool, error) {
	key := Key{TypePayout, p.ID}
	amounts := postings{p.Account: -p.Amount, payoutsAccount: p.Amount}
	created, err := create(ctx, tx, key)
	if err != nil {
		return false, err
	}
	if !created {
		original, err := readPostings(ctx, tx, key)
		if err == nil && !maps.Equal(original, amounts) {
			return false, ErrPayoutConflict
		}
		return false, err
	}

	// An account has no row of its own to lock. The sum is a separate statement, so that its
	// snapshot includes the payout that held the lock before.
	if _, err := tx.Exec(ctx, `SELECT pg_advisory_xact_lock(hashtextextended($1, 0))`, p.Account); err != nil {
		return false, fmt.Errorf("lock account: %w", err)
	}
	// The projection may be wrong, so it never decides whether money leaves.
	const query = `SELECT COALESCE(sum(amount), 0) FROM ledger.entries WHERE account = $1`
	var balance int64
	if err := tx.QueryRow(ctx, query, p.Account).Scan(&balance); err != nil {
		return false, fmt.Errorf("sum entries: %w", err)
	}
	if balance < p.Amount {
		return false, ErrInsufficientFunds
	}
	return true, post(ctx, tx, key, amounts)
}
