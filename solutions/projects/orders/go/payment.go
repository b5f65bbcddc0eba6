// Charges an order's card, and compensates for the reservation if it is declined.

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"
)

var (
	bank        = &http.Client{Timeout: 30 * time.Second}
	errDeclined = errors.New("the card was declined")
)

func (s *shop) charge(ctx context.Context, o order) error {
	id, err := callBank(ctx, o)
	if errors.Is(err, errDeclined) {
		return s.release(ctx, o, "declined")
	}
	if err != nil {
		return err
	}
	return s.advance(ctx, o, paid, fields{"charge_id": id})
}

// callBank returns the charge's ID. After any error but errDeclined, the outcome is unknown.
func callBank(ctx context.Context, o order) (string, error) {
	body, err := json.Marshal(fields{"order": o.ID, "card": o.Card, "amount": o.Total})
	if err != nil {
		return "", err
	}
	url := os.Getenv("BANK_URL") + "/charges"
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Idempotency-Key", o.ID)
	resp, err := bank.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	switch resp.StatusCode {
	case http.StatusCreated:
		var charge struct{ ID string }
		err := json.NewDecoder(resp.Body).Decode(&charge)
		return charge.ID, err
	case http.StatusPaymentRequired:
		return "", errDeclined
	default:
		return "", fmt.Errorf("the bank responded with %d", resp.StatusCode)
	}
}
