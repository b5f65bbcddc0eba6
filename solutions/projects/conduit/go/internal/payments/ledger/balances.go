package ledger

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

// addToBalance runs in the transaction that inserts the entry, so the projection needs no checkpoint.
// The price is that all payments take turns on the rows of the system accounts.
const addToBalance = `
	INSERT INTO projections.balances (account, balance) VALUES ($1, $2)
	ON CONFLICT (account) DO UPDATE SET balance = balances.balance + excluded.balance`

// Balance reads the projection. An account without entries has a balance of 0.
func Balance(ctx context.Context, db postgres.Querier, account string) (int64, error) {
	const query = `SELECT balance FROM projections.balances WHERE account = $1`
	var balance int64
	err := db.QueryRow(ctx, query, postgres.SearchText(account)).Scan(&balance)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return 0, fmt.Errorf("read balance: %w", err)
	}
	return balance, nil
}

// RebuildBalances recomputes the projection from the entries.
func RebuildBalances(ctx context.Context, tx pgx.Tx) error {
	// The lock lets readers continue. A writer either commits before it is granted, and is part of
	// the sum, or adds its amounts after the rebuild.
	_, err := tx.Exec(ctx, `
		LOCK TABLE projections.balances IN EXCLUSIVE MODE;
		DELETE FROM projections.balances;
		INSERT INTO projections.balances SELECT account, sum(amount) FROM ledger.entries GROUP BY account`)
	if err != nil {
		return fmt.Errorf("rebuild balances: %w", err)
	}
	return nil
}
