package provider

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
)

// Type is the kind of a transaction.
type Type string

const (
	Charge     Type = "charge"
	Refund     Type = "refund"
	Chargeback Type = "chargeback"
)

// Transactions returns the provider's whole list, or an error if any page is unusable.
func (c *Client) Transactions(ctx context.Context) ([]Transaction, error) {
	var all []Transaction
	for cursor := ""; ; {
		page, hasMore, err := c.page(ctx, cursor)
		if err != nil {
			return nil, fmt.Errorf("list transactions after %q: %w", cursor, err)
		}
		all = append(all, page...)
		if !hasMore {
			return all, nil
		}
		if len(page) == 0 || page[len(page)-1].ID == cursor {
			return nil, fmt.Errorf("the list of transactions doesn't advance after %q", cursor)
		}
		cursor = page[len(page)-1].ID
	}
}

func (c *Client) page(ctx context.Context, cursor string) (page []Transaction, hasMore bool, err error) {
	address := c.baseURL + "/v1/transactions"
	if cursor != "" {
		address += "?startingAfter=" + url.QueryEscape(cursor)
	}
	resp, err := c.http.Get(ctx, address, nil)
	if err != nil {
		return nil, false, err
	}
	var body struct {
		Data    []Transaction `json:"data"`
		HasMore *bool         `json:"hasMore"` // Without the pointer, a missing field would end the list.
	}
	if resp.Status != http.StatusOK || json.Unmarshal(resp.Body, &body) != nil || body.Data == nil || body.HasMore == nil {
		return nil, false, fmt.Errorf("unexpected response with status %d", resp.Status)
	}
	return body.Data, *body.HasMore, nil
}
