package api

import (
	"net/http"

	"conduit/internal/contract"
	"conduit/internal/httpx"
	"conduit/internal/store"
)

type tipRequest struct {
	Amount httpx.Field[int64]  `json:"amount"`
	Method httpx.Field[string] `json:"paymentMethod"`
}

// createTip only writes to the database, so it works while the broker or payments is down.
func (app *App) createTip(w http.ResponseWriter, r *http.Request, user store.User) error {
	var input tipRequest
	if err := httpx.ReadJSON(r, "tip", &input); err != nil {
		return err
	}
	req := store.TipRequest{Slug: r.PathValue("slug"), Amount: input.Amount.Value, Method: input.Method.Value}
	v := contract.Validator{}
	v.Amount("amount", req.Amount)
	v.ID("paymentMethod", req.Method)
	if err := v.Err(); err != nil {
		return err
	}
	key := r.Header.Get("Idempotency-Key")
	if key == "" || len(key) > maxIdempotencyKeyLength {
		return httpx.NewError(http.StatusUnprocessableEntity, "idempotency_key", "is missing or too long")
	}
	ctx := r.Context()
	var tip store.Tip
	err := app.store.TransactAs(ctx, user.ID, func(tx *store.Queries) (err error) {
		tip, err = tx.CreateTipOnce(ctx, user.ID, key, req)
		return err
	})
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusAccepted, httpx.Envelope{"tip": tip})
}

func (app *App) getTip(w http.ResponseWriter, r *http.Request, user store.User) error {
	tip, err := app.store.Tip(r.Context(), r.PathValue("id"), user.ID)
	if err != nil {
		return err
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"tip": tip})
}
