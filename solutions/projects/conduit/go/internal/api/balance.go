package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"

	"conduit/internal/config"
	"conduit/internal/httpx"
	"conduit/internal/store"
)

func (app *App) getBalance(w http.ResponseWriter, r *http.Request, user store.User) error {
	balance, err := app.balances.get(r.Context(), user.ID)
	if err != nil {
		slog.WarnContext(r.Context(), "could not get a balance", "error", err)
		w.Header().Set("Retry-After", "1")
		return httpx.NewError(http.StatusServiceUnavailable, "payments", "is unavailable")
	}
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"balance": balance})
}

// balanceClient reads balances from the payments service, which owns them.
type balanceClient struct {
	config config.Balances
	http   *httpx.Client
}

func (c balanceClient) get(ctx context.Context, userID string) (int64, error) {
	if c.config.URL == "" || c.config.ServiceToken == "" {
		return 0, errors.New("PAYMENTS_URL or SERVICE_TOKEN isn't set")
	}
	header := http.Header{"Authorization": {"Bearer " + c.config.ServiceToken}}
	resp, err := c.http.Get(ctx, strings.TrimSuffix(c.config.URL, "/")+"/accounts/"+userID, header)
	if err != nil {
		return 0, err
	}
	var body struct {
		Account struct {
			Balance *int64 `json:"balance"` // Without the pointer, a missing balance would be 0.
		} `json:"account"`
	}
	if resp.Status != http.StatusOK || json.Unmarshal(resp.Body, &body) != nil || body.Account.Balance == nil {
		return 0, fmt.Errorf("unexpected response with status %d", resp.Status)
	}
	return *body.Account.Balance, nil
}
