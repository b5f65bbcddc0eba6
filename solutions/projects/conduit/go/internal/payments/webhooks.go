package payments

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"

	"conduit/internal/httpx"
	"conduit/internal/payments/provider"
	"conduit/internal/payments/store"
)

type webhook struct {
	Type string               `json:"type"`
	Data provider.Transaction `json:"data"`
}

// receiveWebhook responds after the commit, so the provider resends a webhook that wasn't applied.
// Every transition is idempotent, so there is no need to remember the webhooks' IDs.
func (s *service) receiveWebhook(w http.ResponseWriter, r *http.Request) error {
	// The signature covers the exact bytes, which decoding and encoding again wouldn't preserve.
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return fmt.Errorf("read the webhook: %w", err)
	}
	if !validSignature(body, r.Header.Get("Provider-Signature"), s.config.WebhookSecret) {
		return httpx.NewError(http.StatusUnauthorized, "signature", "is missing or invalid")
	}
	var event webhook
	if err := json.Unmarshal(body, &event); err != nil {
		// Other types of webhooks have other data, and resending one wouldn't change it.
		slog.WarnContext(r.Context(), "ignored a webhook", "type", event.Type, "error", err)
	} else if err := s.applyWebhook(r.Context(), event); err != nil && !errors.Is(err, store.ErrNotFound) {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

func (s *service) applyWebhook(ctx context.Context, event webhook) error {
	switch t := event.Data; event.Type {
	case "charge.succeeded":
		return s.store.Settle(ctx, t.Reference, t.ID, store.Succeeded)
	case "charge.failed":
		return s.store.Settle(ctx, t.Reference, t.ID, store.Failed)
	case "refund.succeeded":
		return s.store.FinishRefund(ctx, t.Reference, t.ID)
	case "chargeback.succeeded":
		_, err := s.store.ApplyChargeback(ctx, t.Reference, t.Amount)
		return err
	default:
		return nil
	}
}

func validSignature(body []byte, signature string, secret []byte) bool {
	mac := hmac.New(sha256.New, secret)
	mac.Write(body)
	return hmac.Equal([]byte(signature), hex.AppendEncode(nil, mac.Sum(nil)))
}
