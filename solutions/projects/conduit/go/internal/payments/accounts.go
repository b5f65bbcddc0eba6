package payments

import (
	"errors"
	"net/http"

	"github.com/jackc/pgx/v5"

	"conduit/internal/contract"
	"conduit/internal/httpx"
	"conduit/internal/payments/ledger"
)

func (s *service) getAccount(w http.ResponseWriter, r *http.Request) error {
	id := r.PathValue("id")
	balance, err := ledger.Balance(r.Context(), s.db, id)
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"account": map[string]any{"id": id, "balance": balance}})
}

func (s *service) listEntries(w http.ResponseWriter, r *http.Request) error {
	entries, err := ledger.Entries(r.Context(), s.db, r.PathValue("id"))
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"entries": entries})
}

func (s *service) putPayout(w http.ResponseWriter, r *http.Request) error {
	payout, err := readPayout(r)
	if err != nil {
		return err
	}
	var created bool
	err = s.db.Transact(r.Context(), func(tx pgx.Tx) (err error) {
		created, err = ledger.RecordPayout(r.Context(), tx, payout)
		return err
	})
	switch {
	case errors.Is(err, ledger.ErrPayoutConflict):
		return httpx.NewError(http.StatusConflict, "id", "belongs to another payout")
	case errors.Is(err, ledger.ErrInsufficientFunds):
		return httpx.NewError(http.StatusUnprocessableEntity, "amount", "exceeds the balance")
	case err != nil:
		return err
	case created:
		return httpx.WriteJSON(w, http.StatusCreated, httpx.Envelope{"payout": payout})
	default:
		return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"payout": payout})
	}
}

func readPayout(r *http.Request) (ledger.Payout, error) {
	var input struct {
		Account httpx.Field[string] `json:"account"`
		Amount  httpx.Field[int64]  `json:"amount"`
	}
	if err := httpx.ReadJSON(r, "payout", &input); err != nil {
		return ledger.Payout{}, err
	}
	payout := ledger.Payout{ID: r.PathValue("id"), Account: input.Account.Value, Amount: input.Amount.Value}
	v := contract.Validator{}
	v.ID("id", payout.ID)
	v.ID("account", payout.Account)
	v.Amount("amount", payout.Amount)
	return payout, v.Err()
}

func (s *service) rebuildProjections(w http.ResponseWriter, r *http.Request) error {
	ctx := r.Context()
	err := s.db.Transact(ctx, func(tx pgx.Tx) error { return ledger.RebuildBalances(ctx, tx) })
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
