// Package provider is the client of the outside payment provider.
package provider

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"conduit/internal/contract"
	"conduit/internal/httpx"
)

// Status is the state of a transaction. Only Processing can still change.
type Status string

const (
	Processing Status = "processing"
	Succeeded  Status = "succeeded"
	Failed     Status = "failed"
)

// Transaction is a movement of money at the provider, such as a charge.
type Transaction struct {
	ID        string `json:"id"`
	Type      Type   `json:"type"`      // Only set in the list of transactions.
	Reference string `json:"reference"` // The ID of our payment.
	Amount    int64  `json:"amount"`
	Status    Status `json:"status"`
}

// Client calls the provider's API. After any error, the outcome is unknown: money may have moved.
type Client struct {
	baseURL string
	http    *httpx.Client
}

func NewClient(baseURL string, timeout time.Duration) *Client {
	return &Client{baseURL: baseURL, http: httpx.NewClient(timeout)}
}

// CreateCharge is safe to repeat, because its idempotency key only depends on the payment.
func (c *Client) CreateCharge(ctx context.Context, p contract.PaymentRequest) (Transaction, error) {
	body := map[string]any{"amount": p.Amount, "paymentMethod": p.Method, "reference": p.ID}
	resp, err := c.http.PostJSON(ctx, c.baseURL+"/v1/charges", "charge:"+p.ID, body)
	if err != nil {
		return Transaction{}, err
	}
	if resp.Status == http.StatusPaymentRequired {
		return decode(resp, http.StatusPaymentRequired, Failed)
	}
	return decode(resp, http.StatusOK, Processing, Succeeded)
}

// Charge returns a charge as it is now. Repeating CreateCharge would only replay the first response.
func (c *Client) Charge(ctx context.Context, id string) (Transaction, error) {
	resp, err := c.http.Get(ctx, c.baseURL+"/v1/charges/"+url.PathEscape(id), nil)
	if err != nil {
		return Transaction{}, err
	}
	return decode(resp, http.StatusOK, Processing, Succeeded, Failed)
}

// CreateRefund is safe to repeat. Its key has another prefix, because charges and refunds share keys.
func (c *Client) CreateRefund(ctx context.Context, paymentID, chargeID string) (Transaction, error) {
	resp, err := c.http.PostJSON(ctx, c.baseURL+"/v1/refunds", "refund:"+paymentID, map[string]any{"charge": chargeID})
	if err != nil {
		return Transaction{}, err
	}
	return decode(resp, http.StatusOK, Processing, Succeeded)
}

// Refund returns a refund as it is now.
func (c *Client) Refund(ctx context.Context, id string) (Transaction, error) {
	resp, err := c.http.Get(ctx, c.baseURL+"/v1/refunds/"+url.PathEscape(id), nil)
	if err != nil {
		return Transaction{}, err
	}
	return decode(resp, http.StatusOK, Processing, Succeeded)
}

// decode only accepts a documented response, so a proxy's error page can't count as a decline.
func decode(resp httpx.Response, code int, statuses ...Status) (Transaction, error) {
	if resp.Status != code {
		return Transaction{}, fmt.Errorf("the provider responded with %d", resp.Status)
	}
	var t Transaction
	if err := json.Unmarshal(resp.Body, &t); err != nil {
		return Transaction{}, fmt.Errorf("decode the provider's response: %w", err)
	}
	if t.ID == "" || !slices.Contains(statuses, t.Status) {
		return Transaction{}, fmt.Errorf("unexpected transaction %q with status %q", t.ID, t.Status)
	}
	return t, nil
}
