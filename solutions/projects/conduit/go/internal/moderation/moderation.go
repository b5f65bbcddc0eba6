// Package moderation asks an outside service whether a comment is allowed.
package moderation

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"conduit/internal/config"
	"conduit/internal/httpx"
)

// Client adds retries and a circuit breaker to the calls. It is safe for concurrent use.
type Client struct {
	config  config.Moderation
	http    *httpx.Client
	breaker *breaker
}

func New(cfg config.Moderation) *Client {
	return &Client{
		config:  cfg,
		http:    httpx.NewClient(cfg.Timeout),
		breaker: &breaker{threshold: cfg.BreakerThreshold, cooldown: cfg.BreakerCooldown},
	}
}

// Check returns the verdict on a text, or an error if there is none.
func (c *Client) Check(ctx context.Context, text string) (allowed bool, err error) {
	if c.config.URL == "" {
		return true, nil
	}
	// A client that disconnects says nothing about the vendor's health, so the check runs to its
	// end. The timeout and the number of attempts limit how long that takes.
	ctx = context.WithoutCancel(ctx)
	err = c.breaker.call(func() error {
		allowed, err = c.checkWithRetries(ctx, text)
		return err
	})
	return allowed, err
}

func (c *Client) checkWithRetries(ctx context.Context, text string) (bool, error) {
	key := rand.Text()
	for attempt := int64(1); ; attempt++ {
		resp, err := c.http.PostJSON(ctx, c.config.URL, key, map[string]string{"text": text})
		if err == nil && resp.Status == http.StatusOK {
			return parseVerdict(resp.Body)
		}
		retryable := err != nil || resp.Retryable()
		if err == nil {
			err = fmt.Errorf("status %d", resp.Status)
		}
		if !retryable || attempt == c.config.Attempts {
			return false, fmt.Errorf("attempt %d: %w", attempt, err)
		}
		time.Sleep(backoff(c.config.Backoff, attempt))
	}
}

func parseVerdict(body []byte) (bool, error) {
	// With a plain bool, a missing field would look like a rejection.
	var verdict struct {
		Allowed *bool `json:"allowed"`
	}
	if err := json.Unmarshal(body, &verdict); err != nil || verdict.Allowed == nil {
		return false, errors.New("the response has no verdict")
	}
	return *verdict.Allowed, nil
}
